import type { Command, Json } from '#engine/simulation/kernel/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import type { SessionActions } from './types.ts';

/**
 * Makes a session read-only, because its run is controlled from another device. Actions that would move or change the run call
 * these handlers instead. Selecting, switching the view and `Session.follow` work as usual.
 */
export type RemoteControl = {
  /** Replaces `perform` and `performAll`. */
  onPerform(commands: readonly Command[]): void;
  /** Replaces `toggleArmed`. */
  onToggleArmed(button: PlaygroundButton): void;
  /** Replaces `setParameter`. */
  onSetParameter(name: string, value: Json): void;
  /** Replaces `play` and `extendRun`, which also run as a side effect of other user actions. */
  onPlay(): void;
  /** Replaces every other action that would move or change the run. */
  onBlocked(): void;
  /** Called before the user opens another scenario, unless the URL opens it. Opening is never blocked. */
  onOpen(): void;
};

/** Wraps a session's actions once, so that they keep their identity whether or not a remote control is set. */
export function withRemoteControl(local: SessionActions, getRemote: () => RemoteControl | undefined): SessionActions {
  function guard<Args extends unknown[]>(
    action: (...args: Args) => void,
    instead: (remote: RemoteControl, args: Args) => void = (remote) => remote.onBlocked(),
  ): (...args: Args) => void {
    return (...args) => {
      const remote = getRemote();
      if (remote === undefined) action(...args);
      else instead(remote, args);
    };
  }

  return {
    ...local,
    open(scenario, at) {
      if (!at?.isUrlNavigation) getRemote()?.onOpen();
      local.open(scenario, at);
    },
    perform: guard(local.perform, (remote, [command]) => remote.onPerform([command])),
    performAll: guard(local.performAll, (remote, [commands]) => remote.onPerform(commands)),
    toggleArmed: guard(local.toggleArmed, (remote, [button]) => remote.onToggleArmed(button)),
    setParameter: guard(local.setParameter, (remote, [name, value]) => remote.onSetParameter(name, value)),
    play: guard(local.play, (remote) => remote.onPlay()),
    extendRun: guard(local.extendRun, (remote) => remote.onPlay()),
    pause: guard(local.pause),
    autoPause: guard(local.autoPause),
    seek: guard(local.seek),
    stopSeek: guard(local.stopSeek),
    scrub: guard(local.scrub),
    lookAt: guard(local.lookAt),
    stepEvent: guard(local.stepEvent),
    stepMicros: guard(local.stepMicros),
    setSpeed: guard(local.setSpeed),
    restart: guard(local.restart),
    seekToFrontier: guard(local.seekToFrontier),
    editFromStart: guard(local.editFromStart),
    setSeed: guard(local.setSeed),
    setRule: guard(local.setRule),
    changeSide: guard(local.changeSide),
    removeEntry: guard(local.removeEntry),
    enableEntry: guard(local.enableEntry),
    replaceEntries: guard(local.replaceEntries),
    tryScript: guard(local.tryScript),
    undo: guard(local.undo),
    redo: guard(local.redo),
    swapRunA: guard(local.swapRunA),
    openCounterpart: guard(local.openCounterpart),
  };
}
