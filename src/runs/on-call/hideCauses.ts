import type { FaultKind } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { withRules } from '#engine/simulation/scenarios/cutPartition.ts';

/** A process with one of these doesn't run, which anyone can see. */
const VISIBLE_FAULTS: readonly FaultKind[] = ['crashed', 'refusing', 'stopped', 'paused'];

/** The run as it looks from outside. Its messages, queues and timers still show what the faults do. */
function withoutFaults(view: WorldView, { faultlessParameters }: SceneDescription): WorldView {
  const rules = view.rules().filter(({ kind }) => kind !== 'cut' && kind !== 'slowLink');
  return {
    ...withRules(view, rules),
    parameters: { ...view.parameters, ...faultlessParameters },
    process(address) {
      const process = view.process(address);
      // Its fields are getters, which a spread would lose.
      return process && Object.create(process, { slowFactor: { value: 1 } });
    },
  };
}

/**
 * A world's picture for a hard shift. As during a bet, it has no notices and no counts of attempts. It also has no sign of a
 * fault on a link, a job or a process that runs.
 */
export const hideCauses = (stage: SceneDescription): SceneDescription => ({
  ...stage,
  editInputs: (view, options) => [withoutFaults(view, stage), { ...options, isBetOpen: true, hidesCauses: true }],
  getFaults: (...args) => stage.getFaults?.(...args).filter(({ kind }) => VISIBLE_FAULTS.includes(kind)) ?? [],
});
