import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import { listActionChoices } from '#page/features/authoring/incident/actionChoices.ts';
import { addAction } from '#page/features/authoring/incident/addAction.ts';
import { setStartParameter } from '#page/features/authoring/incident/setStartParameter.ts';
import { listSettings, toSettingField } from '#page/features/authoring/incident/settingFields.ts';
import { formatField, parseValue } from '#page/features/details/Actions/typedField.ts';
import { getUsualParameters } from '#page/features/session/usualParameters.ts';
import { RESTART_AFTER_VIEWING_MS } from '#runs/playback/restart.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import { createSession } from '#runs/playback/session.ts';
import { listActions } from '#runs/stories/actions.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { INVOICES, SETUPS, startIncident } from './incidentSupport.ts';

describe.each(SETUPS)('%s', (setup) => {
  const run = startIncident(setup);
  const { world, scenario, playground } = run;

  it('asks for four to seven numbers that it uses, and reads each as it shows it', () => {
    const { main } = listSettings(run);
    expect([...new Set(main.map(({ name }) => name))]).toEqual(playground.normalDay);
    expect(main.length).toBeGreaterThanOrEqual(4);
    expect(main.length).toBeLessThanOrEqual(7);
    for (const parameter of main) {
      const field = toSettingField(world, parameter);
      const value = Number(scenario.parameters[parameter.name]);
      expect(world.isParameterUsed?.(parameter.name, scenario.parameters), parameter.name).not.toBe(false);
      expect(parseValue(field, formatField(field, value)), parameter.name).toEqual({ ok: true, value });
    }
  });

  it('keeps its meters’ limits in a story with the same numbers', () => {
    const { story: _, ...untold } = scenario;
    const { outcomes } = selectPlayground(getPlaygrounds(scenario.world), untold);
    expect(playground.outcomes.map(({ limit }) => limit)).toEqual(outcomes.map(({ limit }) => limit));
  });
});

describe('a normal day’s field', () => {
  const run = startIncident('sandbox-slow-store');
  const { main, others } = listSettings(run);
  const read = (name: string, text: string) =>
    parseValue(toSettingField(run.world, [...main, ...others].find((one) => one.name === name)!), text);

  it.each([
    ['dependencyMs', '30 s', 30_000],
    ['dependencyMs', '30s', 30_000],
    ['dependencyMs', '1,5 s', 1_500],
    ['dependencyMs', '5 min', 300_000],
    ['dependencyMs', '5 Mins', 300_000],
    ['dependencyMs', '2\u00a0h', 7_200_000],
    ['dependencyMs', '0', 0],
    ['failureProbability', '40%', 0.4],
    ['arrivalRatePerSecond', '2,5', 2.5],
    ['arrivalRatePerSecond', '300/min', 5],
    ['arrivalRatePerSecond', '7200 invoices per hour', 2],
    ['arrivalRatePerSecond', '30 a minute', 0.5],
    ['arrivalRatePerSecond', '20 rps', 20],
  ])('%s reads “%s”', (name, text, value) => {
    expect(read(name, text)).toEqual({ ok: true, value });
  });

  it.each([
    ['dependencyMs', '100', /^Photo store response time: 100 could mean 100 ms or 100 s/],
    ['dependencyMs', '', /enter a time from 0 s to 12 h/],
    ['dependencyMs', '-5 s', /enter a time/],
    ['dependencyMs', '-5', /enter a time/],
    ['dependencyMs', '2 days', /limit is 12 h. Divide all your times/],
    ['arrivalRatePerSecond', '1,200', /could mean 1.2 or 1200/],
    ['arrivalRatePerSecond', '1200', /limit is 200 jobs\/s. Divide your load/],
    ['arrivalRatePerSecond', '5 min', /enter a rate/],
    ['arrivalRatePerSecond', '-3/s', /enter a rate/],
    ['workers', '400', /limit is 100. Divide your load/],
    ['workers', '2.5', /^Workers: enter a whole number from 0 to 100/],
  ])('%s refuses “%s”, and says why', (name, text, sentence) => {
    expect(read(name, text)).toMatchObject({ ok: false, problem: { sentence: expect.stringMatching(sentence) } });
  });
});

function openIncident(setup: string, numbers: Parameters = {}) {
  const run = startIncident(setup);
  // A clock that stands still lets every seek arrive immediately.
  const session = createSession({ world: run.world, scenario: run.scenario, now: () => 0 });
  for (const [name, value] of Object.entries(numbers)) setStartParameter(session, name, value);
  function add(label: string, typedMs: number, value?: number): boolean | undefined {
    const choice = listActionChoices(run).find((one) => one.label === label)!;
    let result: boolean | undefined;
    addAction(session, { choice, value, typedMs }, (isAdded) => {
      result = isAdded;
    });
    return result;
  }
  return { run, session, add, getScenario: () => session.getState().scenario };
}

describe('an incident', () => {
  function openInvoices() {
    const incident = openIncident('sandbox-slow-store', INVOICES.parameters);
    incident.add('Workers', 120_000, 12);
    incident.add('Photo store response time', 30_000, 40_000);
    incident.add('Photo store response time', 330_000, 1_000);
    return incident;
  }

  it('starts with the user’s numbers, and has only their actions, in time order', () => {
    const { run, session, getScenario } = openInvoices();
    expect(getScenario()).toMatchObject(INVOICES);
    expect(listActions({ ...run, scenario: getScenario() })).toHaveLength(3);
    expect(getUsualParameters(session.getState())).toMatchObject(INVOICES.parameters);
  });

  it('keeps its actions when a normal number changes, and recovers to the new number', () => {
    const { session, getScenario } = openInvoices();
    setStartParameter(session, 'dependencyMs', 40_000);
    setStartParameter(session, 'dependencyMs', 500);
    expect(getScenario().script.map(({ value }) => value)).toEqual([40_000, 12, 500]);
  });

  it.each([
    ['sandbox-stream', 'Kill a consumer', 'crash'],
    ['sandbox-web-app', 'Restart the cache', 'restartCache'],
    ['sandbox-web-app', 'Bulkhead', 'set'],
  ])('in %s takes “%s” at a time that the run hasn’t reached', (setup, label, verb) => {
    const { run, add, getScenario } = openIncident(setup);
    expect(add(label, 130_000)).toBe(true);
    expect(getScenario().script).toMatchObject([{ atMs: 130_000, do: verb }]);
    expect(checkChange(run.world, getScenario()).ok).toBe(true);
  });

  it('refuses an action that has nothing to act on', () => {
    const { add, getScenario } = openIncident('sandbox-retries');
    expect(add('Redrive', 10_000)).toBe(false);
    expect(getScenario().script).toEqual([]);
  });

  it('has sliders that reach beyond a large normal day', () => {
    const { run, session } = openIncident('sandbox-slow-store', { arrivalRatePerSecond: 30 });
    const load = run.playground.sliders.find(({ id }) => id === 'load')!;
    const { frame, scenario } = session.getState();
    expect(readSlider(load, run.world, frame.view, scenario.parameters)).toMatchObject({ value: 30, max: 60 });
  });

  it('pauses where a playground would restart, and loses nothing', () => {
    const { session, add, getScenario } = openIncident('sandbox-slow-store', { arrivalRatePerSecond: 0.01 });
    session.setState({ neverRestarts: true });
    session.getState().play();
    session.getState().advance(16);
    add('Workers', RESTART_AFTER_VIEWING_MS + 60_000, 12);
    session.getState().advance(16);
    expect(session.getState().playing).toBe(false);
    expect(getScenario()).toMatchObject({ story: EMPTY_STORY, parameters: { workers: 4 }, script: [{ value: 12 }] });
  });
});
