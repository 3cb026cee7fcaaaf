import { useSession, useTheSession } from '../../../features/panels/useSession.ts';
import type { ParameterDescription, Scenario, SideName, World } from '../../../simulation/scenarios/types.ts';
import { MenuButton } from '../../../ui/index.ts';

export type SideMenuProps = {
  readonly side: SideName;
  /** Whether the drawers show this side. */
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly className?: string | undefined;
};

/** A side's name; behind it what can be compared instead, and the way to see this side in the drawers. */
export function SideMenu({ side, isChosen, onChoose, className }: SideMenuProps) {
  const session = useTheSession();
  const scenario = useSession((state) => state.scenario);
  const world = useSession((state) => state.world);
  const own = scenario.compare?.[side];
  if (own === undefined) return null;
  const choice = choiceBetween(world, scenario);
  return (
    <MenuButton
      kind="plain"
      className={className}
      label={own.label}
      items={[
        {
          id: 'drawers',
          label: 'Show this side in the drawers',
          sentence: 'Its promises, charts and story.',
          checked: isChosen,
          onSelect: onChoose,
        },
        ...(choice === undefined ? [] : ['line' as const]),
        ...(choice?.choices ?? []).map(({ value, label, sentence }) => ({
          id: value,
          label,
          sentence,
          checked: own.parameters?.[choice!.name] === value,
          onSelect: () => session.getState().changeSide(side, { ...own, label, parameters: { [choice!.name]: value } }),
        })),
      ]}
    />
  );
}

/** The one choice in which the sides differ: then any other can stand in its place. */
function choiceBetween(
  { parameters }: World,
  { compare }: Scenario,
): Extract<ParameterDescription, { readonly kind: 'choice' }> | undefined {
  const [name, ...more] = new Set(
    [compare?.first, compare?.second].flatMap((one) => Object.keys(one?.parameters ?? {})),
  );
  const parameter = more.length === 0 ? parameters.find((one) => one.name === name) : undefined;
  return parameter?.kind === 'choice' ? parameter : undefined;
}
