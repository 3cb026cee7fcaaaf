/** A phone's third meter, and the lasting problems that have had their turn. Both are outcomes' ids. */
export type ThirdMeter = { readonly id: string | undefined; readonly shown: readonly string[] };

type Candidates = {
  /** All but the first two meters, the most telling first. */
  readonly ids: readonly string[];
  /** Those of them that show a problem. */
  readonly problems: readonly string[];
  /** The one that the status line names. */
  readonly named: string | undefined;
};

/** The third meter changes only for a problem that it hasn't shown yet, and stays when that is over. */
export function chooseThirdMeter(before: ThirdMeter | undefined, { ids, problems, named }: Candidates): ThirdMeter {
  const kept = ids.find((id) => id === before?.id);
  const fresh = problems.filter((id) => !before?.shown.includes(id));
  const lasting = problems.find((id) => id === kept);
  const id = fresh.find((one) => one === named) ?? lasting ?? fresh[0] ?? kept ?? ids[0];
  return { id, shown: problems.filter((one) => one === id || !fresh.includes(one)) };
}
