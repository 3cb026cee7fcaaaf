import { capitalize, formatList, uncapitalize } from '#common/utils/text.ts';
import { getCommandLabel, isRemedy } from '#engine/simulation/scenarios/commands.ts';
import { isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { isNetworkRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import type { ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import type { Gesture } from '../gestures.ts';
import type { FixChange } from './fixChange.ts';

/** The subject of a sentence about a change: "Health checks", "Restarting worker 2". */
export type Subject = { readonly text: string; readonly isPlural: boolean };

const singular = (text: string): Subject => ({ text, isPlural: false });

export function getChangeSubject({ gestures }: FixChange, world: World): Subject {
  const subjects = gestures.map((gesture) => getSubject(gesture, world));
  const names = new Set(subjects.map(({ text }) => text));
  return names.size === 1 ? subjects[0]! : { text: joinNames(names), isPlural: true };
}

const joinNames = (names: Iterable<string>): string => capitalize(formatList([...names].map(uncapitalize)));

/** For narrow screens: the shortest name of each control that was used, as in "“Policy” and “Retries”". */
export function getShortChangeName(change: FixChange, world: World): string {
  const names = change.gestures.map((gesture) => {
    const { text } = getSubject(gesture, world);
    const { row, option } = gesture;
    // A switch's label alone would say that it is on.
    const label = row && !(isSwitch(row) && option?.id === 'off') ? `“${row.label}”` : text;
    return label.length < text.length || option === undefined ? label : text;
  });
  const distinct = new Set(names);
  return distinct.size > 2 ? `The last ${distinct.size} changes` : joinNames(distinct);
}

function getSubject({ row, option, slider, entries }: Gesture, world: World): Subject {
  if (row && option) {
    if (isSwitch(row) && option.id === 'off') return singular(`Switching off “${row.label}”`);
    if (option.subject === undefined && /^\d/.test(option.label)) return singular(`The new ${uncapitalize(row.label)}`);
    return { text: option.subject ?? (isSwitch(row) ? row.label : option.label), isPlural: option.isPlural === true };
  }
  if (row) return singular('Your change');
  if (slider?.isCapacity) return singular(`Adding ${uncapitalize(slider.label)}`);
  if (slider) return singular(`${slider.isWorseIfLower ? 'Raising' : 'Lowering'} “${slider.label}”`);
  // A drag may begin with a milder fault, so its last step is the repair.
  return singular(nameRepair(entries.at(-1)!, world));
}

function nameRepair(entry: ScenarioEntry, world: World): string {
  if (entry.do === 'set') return 'Your repair';
  if (entry.do === 'redrive') return 'The redrive';
  if (isRemedy(entry, world)) return `“${getCommandLabel(entry, world)}”`;
  if (isNetworkRecovery(entry)) return 'Restoring the network';
  if (typeof entry.target !== 'string') return 'Ending the outage';
  const verb = { restart: 'Restarting', resume: 'Waking' }[entry.do] ?? 'Repairing';
  return `${verb} ${withDisplayNames(world, entry.target)}`;
}
