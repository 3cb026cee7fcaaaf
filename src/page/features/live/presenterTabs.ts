/* Lets a new tab find out whether another tab of this browser presents, so that it doesn't take over by accident. */

const ANSWER_TIMEOUT_MS = 500;

const openChannel = (workshop: string) => new BroadcastChannel(`lockstep.presenter.${workshop}`);

export function isPresentedElsewhere(workshop: string): Promise<boolean> {
  const channel = openChannel(workshop);
  return new Promise<boolean>((resolve) => {
    channel.onmessage = ({ data }) => data === 'here' && resolve(true);
    channel.postMessage('who');
    setTimeout(resolve, ANSWER_TIMEOUT_MS, false);
  }).finally(() => channel.close());
}

/** Returns a function that stops answering. */
export function answerOtherTabs(workshop: string, isPresenting: () => boolean): () => void {
  const channel = openChannel(workshop);
  channel.onmessage = ({ data }) => data === 'who' && isPresenting() && channel.postMessage('here');
  return () => channel.close();
}
