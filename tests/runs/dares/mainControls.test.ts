import { describe, expect, it } from 'vitest';
import { getPlayground, SETUP_IDS } from '../../support/playground/driver.ts';

describe.each(SETUP_IDS)('on a phone, %s', (preset) => {
  const { dares, buttons, sliders, mainSliderId } = getPlayground(preset);
  const faults = buttons.filter(({ repairParameter }) => repairParameter === undefined);

  it.each(dares)('shows a fault and a slider that the hints of $id ask for', (dare) => {
    const hints = dare.stages.map(({ hint }) => hint).join(' ');
    const shown = [
      [faults, dare.mainButtonId],
      [sliders, dare.mainSliderId ?? mainSliderId],
    ] as const;
    for (const [controls, id = controls[0]!.id] of shown) {
      const asked = controls.filter(({ label }) => hints.includes(`“${label}”`));
      expect((asked.length > 0 ? asked : controls).map((control) => control.id)).toContain(id);
    }
  });
});
