import type { Address, Command, WorldView } from '#engine/simulation/kernel/types.ts';
import type { JobLocation } from '#engine/simulation/metrics/jobLocations.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { getCommands, hasEffect } from '#engine/simulation/scenarios/commands.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { Button, cx } from '../../ui/index.ts';
import { performAndResume, performAtPlayhead } from '../session/actions.ts';
import { useSessionStore } from '../session/useSession.ts';
import { getNodeActions } from '../stage/menu/nodeActions.ts';
import { useCanInjectFaults } from '../stage/tools/toolStore.ts';
import shared from './Cards.module.css';
import styles from './ProcessCard.module.css';

/** The commands that are a process's job, and not a fault. */
export const OWN_COMMANDS = ['submit', 'redrive'];

/** `command` is undefined while the action doesn't apply, and `hint` may then say why. */
type OwnAction = { readonly label: string; readonly hint?: string | undefined; readonly command: Command | undefined };

type OwnActionsProps = {
  readonly address: Address;
  readonly view: WorldView;
  readonly contents: readonly JobLocation[] | undefined;
};

function listSubmitActions({ world }: SessionState, view: WorldView, address: Address): readonly OwnAction[] {
  const process = view.process(address)!;
  // A learner's program would never hear of the command.
  if (getPendingCalls(process) !== undefined) return [];
  const command = getNodeActions(world, view, address).find((action) => action.do === 'submit')?.command;
  return getCommands(world)
    .filter((item) => item.do === 'submit' && item.on?.includes(process.kind))
    .map(({ label, sentence }) => ({ label, hint: sentence, command }));
}

/** A redrive of poison messages needs the repair first, and the card may cover the controls that have it. */
function listQueueActions(
  state: SessionState,
  view: WorldView,
  contents: readonly JobLocation[],
): readonly OwnAction[] {
  const actions = contents.flatMap(({ count, actions = [] }) =>
    actions.map(({ label, command }) => ({
      label,
      command: count > 0 && hasEffect(state.world, view, command) ? command : undefined,
    })),
  );
  const buttons = actions.length > 0 && state.isPlayground ? (getPlayground(state.scenario)?.buttons ?? []) : [];
  const repairs = buttons
    .filter(({ repairParameter }) => repairParameter !== undefined)
    .map((button) => {
      const command = button.command(view);
      const hint = command ? button.sentence : button.getDisabledReason?.(view);
      return { label: applyTerms(state.world, button.label), hint: hint && applyTerms(state.world, hint), command };
    });
  return [...repairs, ...actions];
}

/** What a process can do for the user. A button that doesn't apply stays in its place, so that the others don't move. */
export function OwnActions({ address, view, contents = [] }: OwnActionsProps) {
  const session = useSessionStore();
  if (!useCanInjectFaults()) return null;
  const state = session.getState();
  const actions = [...listSubmitActions(state, view, address), ...listQueueActions(state, view, contents)];
  if (actions.length === 0) return null;
  function perform(command: Command): void {
    if (command.do === 'submit') performAndResume(session, [command]);
    else performAtPlayhead(session, command);
  }
  return (
    <fieldset className={cx(shared.actions, styles.faults)} aria-label="Actions">
      {actions.map(({ label, hint, command }) => (
        // A disabled button would lose the focus.
        <Button
          key={label}
          size="small"
          title={hint}
          aria-disabled={!command}
          onClick={() => command && perform(command)}
        >
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
