import { expect, test } from 'vitest';
import { openPlayground, SETUP_IDS } from '../../../support/playground/driver.ts';

const VERB =
  /^(Add|Break|Cut|Deploy|End|Extend|Fail|Fix|Forward|Freeze|Hang|Import|Kill|Like|Lose|Nominate|Poison|Read|Redrive|Repair|Reset|Restart|Send|Slow|Stall|Start|Step|Stop|Upload|Use|Write)\b/;

/** These always have a target. */
const NEVER_DISABLED = ['bulk-import', 'hang-payments', 'send-job'];

test.for(SETUP_IDS)('the buttons of %s and its world are verbs, and a disabled one has a reason', (preset) => {
  const player = openPlayground(preset, 0);
  const { buttons } = player.playground;
  const all = [...buttons, ...player.state.world.actions.filter((action) => action.kind === 'press')];
  expect(all.filter(({ id, getDisabledReason }) => !getDisabledReason && !NEVER_DISABLED.includes(id))).toEqual([]);
  for (const pressed of all) {
    const command = pressed.command(player.view);
    if (command) player.perform(command);
    const { view } = player;
    for (const button of all) {
      expect(button.getCurrentLabel?.(view) ?? button.label).toMatch(VERB);
      if (button.command(view) === undefined) expect(button.getDisabledReason!(view)).not.toMatch(/undefined|^$/);
    }
  }
});
