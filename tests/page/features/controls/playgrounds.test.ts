import { describe, expect, it } from 'vitest';
import { getRowParameters } from '#engine/simulation/scenarios/fixRows.ts';
import { openPlayground, SETUP_IDS } from '../../../support/playground/driver.ts';

/** "Least outstanding requests for slow workers" just fits. */
const MAX_SWITCH_LENGTH = 43;

describe.each(SETUP_IDS)('the playground of %s', (preset) => {
  const player = openPlayground(preset, 0);
  const { playground, view } = player;
  const { world } = player.state;

  it('sets no parameter that needs a restart', () => {
    const commands = [
      ...playground.buttons.map((button) => button.command(view)),
      ...playground.sliders.flatMap((slider) => slider.commands(player.readSlider(slider.id)!.max, view)),
    ];
    const names = [
      ...commands.flatMap((command) => (command?.do === 'set' ? [command.parameter] : [])),
      ...playground.fixes.flatMap(getRowParameters),
    ];
    for (const name of names)
      expect(world.parameters.find((parameter) => parameter.name === name)!.changes, `${name}`).not.toBe('restart');
  });

  it('opens with every row at one of its options, and every slider on one of its steps', () => {
    for (const { id } of playground.fixes) expect(player.readOption(id), id).toBeDefined();
    for (const { id } of playground.sliders) {
      const { value, min, step } = player.readSlider(id)!;
      expect((value - min) / step, id).toBeCloseTo(Math.round((value - min) / step));
    }
  });

  it('has an outcome for every aim and price of a fix, each under its own label', () => {
    const { outcomes, fixes } = playground;
    const ids = fixes
      .flatMap(({ options }) => options)
      .flatMap(({ improves = [], worsens = [] }) => [...improves, ...worsens]);
    expect(outcomes.map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
    expect(new Set(outcomes.map(({ label }) => label)).size).toBe(outcomes.length);
  });

  it('has dares whose limits on a count have a window', () => {
    for (const stage of playground.dares.flatMap(({ stages }) => stages))
      if (stage.when.some(({ kind, max }) => kind === 'count' && max !== undefined))
        expect(stage.forMs, stage.say).toBeDefined();
  });

  it('has switches whose labels fit on one line', () => {
    const lines = playground.fixes.map(({ label, against }) => `${label} for ${against}`);
    expect(lines.filter(({ length }) => length > MAX_SWITCH_LENGTH)).toEqual([]);
  });
});
