import type { Detour } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';

export const otherElections: Detour<LeaderElectionPresetId> = {
  label: 'Other ways to elect a leader',
  steps: [
    {
      kind: 'run',
      id: 'bully',
      title: 'Without a lock service',
      preset: 'bully',
      minutes: 2,
      sections: ['bully'],
      say: `In the [bully algorithm](https://doi.org/10.1109/TC.1982.1675885) (Garcia-Molina), a coordinator that stops hearing from the leader contacts every coordinator with a higher number. If none answers, it takes over and tells everyone.

Soon the network splits.`,
    },
    {
      kind: 'run',
      id: 'watchers',
      title: 'Who needs to know?',
      preset: 'herd-of-watchers',
      minutes: 2,
      sections: ['herd-of-watchers'],
      say: `This lock service numbers the {coordinators} coordinators, and the lowest number leads. If a coordinator goes silent, its session ends and its number is deleted. Anyone who has set a **watch** on that number is notified.

Soon the leader crashes.`,
    },
    {
      kind: 'fix',
      id: 'watch-predecessor',
      title: 'Watch the predecessor',
      preset: 'herd-cured',
      minutes: 1.5,
      sections: ['herd-of-watchers'],
    },
  ],
};
