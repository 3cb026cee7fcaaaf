import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { Micros, Parameters } from '../simulation/kernel/types.ts';
import { getMaxRunMs } from '../simulation/scenarios/commands.ts';
import { getSideScenario, withParameter, withSeed } from '../simulation/scenarios/compare.ts';
import { checkChange } from '../simulation/scenarios/scriptValidation.ts';
import type { Scenario, ScenarioEntry, World } from '../simulation/scenarios/types.ts';
import { asSentence } from '../simulation/scenarios/validation.ts';
import { aftermathMs, roundedUpMs } from './aftermath.ts';
import { type Deck, RULE_MS } from './deck.ts';
import { isGivenBy, missedCommandsOf, missedSentence } from './folds.ts';
import { momentOf, type OwnedScenario, withAction, withCommand, withEntryAgain, withoutEntry } from './scripts.ts';
import { noteRemarks, withRemarksChecked } from './stops.ts';
import type { SessionActions } from './types.ts';

export const PAST_CHANGED = 'You changed the past. The run before is kept.';
export const RUN_STARTED_AGAIN = 'The run starts again with this change. The run before is kept.';
export const RUN_HAS_ENDED = 'A run can’t go on for longer. Rewind to act.';

type Acting = Pick<
  SessionActions,
  | 'perform'
  | 'setParameter'
  | 'setSeed'
  | 'setRule'
  | 'write'
  | 'changeSide'
  | 'removeEntry'
  | 'putEntryBack'
  | 'editEntry'
>;

/**
 * Switches by which a run follows the record of a real system. That says what happened, and not what would have: from the first action on, the
 * settings decide.
 */
const followedIn = ({ parameters }: World, now: Parameters): readonly string[] =>
  parameters.flatMap(({ name, ofRecord }) => (ofRecord && now[name] === true ? [name] : []));

/** What changes the scenario that is open. */
export function actingOn(deck: Deck): Acting {
  const { recording, playhead, undoStack } = deck;
  const isAtFrontierZero = (): boolean => recording.history.frontierMicros === 0;

  /** Whether the schema takes the changed scenario. If it does not, says why: such a run could not be shared. */
  function isWritable(scenario: Scenario): boolean {
    const checked = checkChange(recording.world, scenario);
    if (!checked.ok) deck.store.setState({ notice: asSentence(`nothing was changed: ${checked.problem.sentence}`) });
    return checked.ok;
  }

  /** Goes on with a changed scenario; the change can be undone. */
  function change(next: OwnedScenario): void {
    undoStack.steps = undoStack.with({ state: recording.current, atMicros: playhead.micros });
    recording.adopt({ ...next, scenario: withRemarksChecked(next.scenario, recording.opened, recording.preset) });
  }

  /** Where the run ends if something is done at this instant: late enough to show what comes of it. */
  function endAfter(atMicros: Micros): number {
    const { opened, current } = recording;
    const endMs = microsToMs(atMicros) + aftermathMs(playhead.moment.view, opened.untilMs);
    const { untilMs } = current.scenario;
    return endMs <= untilMs ? untilMs : Math.min(getMaxRunMs(untilMs), roundedUpMs(endMs, opened.untilMs));
  }

  /** Changes an entry in place. Where its instant was executed already, this is a branch. */
  function changeEntry(entry: ScenarioEntry, next: OwnedScenario): void {
    if (!isWritable(next.scenario)) return;
    const atMicros = momentOf(entry);
    const isPast = atMicros <= recording.history.frontierMicros;
    const runA = isPast ? recording.asRun() : deck.state.runA;
    const toEvent = playhead.micros < atMicros ? playhead.event : undefined;
    change(next);
    deck.go({ toMicros: playhead.micros, toEvent }, { runA, notice: isPast ? PAST_CHANGED : undefined });
  }

  /** A change that no script entry can carry: the run begins again. */
  function beginAgain(scenario: Scenario): void {
    if (!isWritable(scenario)) return;
    const isPast = !isAtFrontierZero();
    const { runA, playing } = deck.state;
    const before = isPast ? recording.asRun() : runA;
    change({ ...recording.current, scenario });
    deck.stopping.startAgain();
    deck.go(
      { toMicros: isPast ? recording.openingMicros : 0 },
      { runA: before, playing: !isPast && playing, notice: isPast ? RUN_STARTED_AGAIN : undefined },
    );
  }

  const actions: Acting = {
    perform(command, stepMicros = 1) {
      const { current, history, world, side } = recording;
      const soonest = Math.max(playhead.moment.lastEventMicros, playhead.micros) + 1;
      const atMicros = Math.ceil(soonest / stepMicros) * stepMicros;
      // A round ends when it ends, whatever a hand does in it.
      const untilMs = stepMicros > 1 ? current.scenario.untilMs : endAfter(atMicros);
      if (atMicros > msToMicros(untilMs)) {
        deck.store.setState({ notice: RUN_HAS_ENDED });
        return;
      }
      const opened: OwnedScenario = { ...current, scenario: { ...current.scenario, untilMs } };
      const freed = followedIn(world, playhead.moment.view.parameters)
        .filter((name) => name !== command.parameter)
        .reduce((state, name) => withAction(state, atMicros, { do: 'set', parameter: name, value: false }), opened);
      const next = withAction(freed, atMicros, command);
      if (!isWritable(next.scenario)) return;
      const isPast = atMicros <= history.frontierMicros || next.left > 0;
      const runA = isPast ? recording.asRun() : deck.state.runA;
      change(next);
      const tellMissed = (): void => {
        const entry = next.scenario.script[next.index]!;
        const missed = missedCommandsOf(deck.state.frontier).find((one) => isGivenBy(entry, one));
        if (missed === undefined) return;
        const sentence = missedSentence({ world, scenario: next.scenario }, side, missed.reason);
        deck.store.setState({ notice: isPast ? `${sentence} ${PAST_CHANGED}` : sentence });
      };
      deck.go({ toMicros: atMicros, arrive: tellMissed }, { runA, notice: isPast ? PAST_CHANGED : undefined });
    },

    setParameter(name, value) {
      const { current, world, side } = recording;
      const { scenario } = current;
      const isFromTheStart =
        isAtFrontierZero() || world.parameters.find((one) => one.name === name)?.changes === 'restart';
      const { parameters } = isFromTheStart ? getSideScenario(scenario, side) : playhead.moment.view;
      if (JSON.stringify(parameters[name]) === JSON.stringify(value)) return;
      if (!isFromTheStart) return actions.perform({ do: 'set', parameter: name, value });
      const freed = followedIn(world, parameters)
        .filter((one) => one !== name)
        .reduce((state, one) => withParameter(state, one, false), scenario);
      beginAgain(withParameter(freed, name, value));
    },

    setSeed(seed) {
      const { scenario } = recording.current;
      if (seed !== scenario.seed) beginAgain(withSeed(scenario, seed));
    },

    setRule(rule, code) {
      const { current } = recording;
      const runA = current.scenario.code === code ? deck.state.runA : recording.asRun();
      const next = { ...current.scenario, rule, code };
      recording.adopt({ ...current, scenario: withRemarksChecked(next, recording.opened, recording.preset) });
      deck.go({ toMicros: playhead.micros }, { runA, notice: undefined }, RULE_MS);
    },

    write(words) {
      const { current, opened, preset } = recording;
      noteRemarks({ scenario: current.scenario, opened, preset }, words.stops ?? []);
      change({ ...current, scenario: { ...current.scenario, ...words } });
      deck.show({ notice: undefined });
    },

    changeSide(name, side) {
      const { current } = recording;
      const { scenario } = current;
      if (scenario.compare === undefined) return;
      const next = { ...scenario, compare: { ...scenario.compare, [name]: side } };
      if (!isWritable(next)) return;
      change({ ...current, scenario: next });
      deck.go({ toMicros: playhead.micros }, { notice: undefined });
    },

    removeEntry(index) {
      const entry = recording.current.scenario.script[index];
      if (entry !== undefined) changeEntry(entry, withoutEntry(recording.current, index));
    },

    putEntryBack(place) {
      const one = recording.current.off.find((off) => off.place === place);
      if (one !== undefined) changeEntry(one.entry, withEntryAgain(recording.current, place));
    },

    editEntry(index, command) {
      const entry = recording.current.scenario.script[index];
      if (entry !== undefined) changeEntry(entry, withCommand(recording.current, index, command));
    },
  };
  return actions;
}
