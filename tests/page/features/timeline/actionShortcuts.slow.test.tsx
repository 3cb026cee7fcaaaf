import { expect, it } from 'vitest';
import type { Step } from '../../../src/curriculum/step.ts';
import { performStageAction } from '../../../src/features/session/actions.ts';
import { matchShortcut } from '../../../src/features/timeline/shortcuts.ts';
import { runTransportShortcut } from '../../../src/features/timeline/transportKeys.ts';
import type { Session } from '../../../src/playback/session.ts';
import { getStageActions } from '../../../src/simulation/scenarios/stageActions.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { getPlayground } from '../../../src/state/worldModules.ts';
import { catalogue } from '../../../src/worlds/registry/library.ts';
import { getLoaders } from '../../../src/worlds/registry/loaders.ts';
import { createTestSession } from '../session/testSession.tsx';

const NO_MODIFIERS = { shiftKey: false, altKey: false, ctrlKey: false, metaKey: false, target: null };

const withDetours = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap((step) => [step, ...withDetours(step.more?.flatMap((detour) => detour.steps) ?? [])]);

/** The commands that `act` gives, and the buttons that it arms. They are not performed, so the run stays as it is. */
function recordCommands(session: Session, act: () => void): readonly object[] {
  const commands: object[] = [];
  const record = (command: object) => void commands.push(command);
  session.setState({ perform: record, performAll: (all) => all.forEach(record), toggleArmed: record });
  act();
  return commands;
}

it.each(catalogue.worlds.map(({ id }) => id))(
  'in every scenario and lesson step of %s, a key does what the button that shows it does',
  async (worldId) => {
    await loadCatalogue(worldId);
    const steps = withDetours(Object.values((await getLoaders(worldId).workshop()).workshop.stages).flat());
    const library = catalogue.presets.filter(({ world }) => world === worldId);
    let commandCount = 0;
    for (const id of new Set([...library, ...steps].map(({ preset }) => preset!))) {
      const session = createTestSession(id);
      const { world, opened, seek, untilMicros, isPlayground } = session.getState();
      seek(untilMicros / 10);
      for (const action of isPlayground ? getPlayground(opened).buttons : getStageActions(world, opened)) {
        if (action.kind !== 'press' || action.key === undefined) continue;
        const shortcut = matchShortcut({ ...NO_MODIFIERS, code: `Key${action.key}` })!;
        const byButton = recordCommands(session, () => performStageAction(session, action));
        const byKey = recordCommands(session, () => runTransportShortcut(session, shortcut));
        expect(byKey, `“${action.label}” in ${id}`).toEqual(byButton);
        commandCount += byButton.length;
      }
    }
    expect(commandCount).toBeGreaterThan(0);
  },
);
