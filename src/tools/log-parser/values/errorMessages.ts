import { MAX_ERROR_LENGTH } from '#engine/simulation/log-evidence/errorGroup.ts';

/** The first line of an error, cut to a length that can be shown. Undefined if there is no text. */
export function shortenError(error: string | undefined): string | undefined {
  const line = error
    ?.trimStart()
    .slice(0, MAX_ERROR_LENGTH + 1)
    .split(/[\r\n]/, 1)[0]
    ?.trimEnd();
  if (!line) return undefined;
  return line.length > MAX_ERROR_LENGTH ? `${line.slice(0, MAX_ERROR_LENGTH - 1)}…` : line;
}

/** The report shows a message whole, up to this length. */
export const MAX_MESSAGE_LENGTH = 1_000;

/** The first line of an error. Undefined if there is no text. */
export const toMessage = (error: string | undefined): string | undefined =>
  error
    ?.trimStart()
    .slice(0, MAX_MESSAGE_LENGTH)
    .split(/[\r\n]/, 1)[0]
    ?.trimEnd() || undefined;

/** The queue's lock on a message ran out, as Service Bus, SQS and BullMQ report it. */
const EXPIRED_LOCK_ERROR = /MessageLockLost|lock supplied is invalid|receipt handle has expired|Missing lock for job/i;

export const hasExpiredLock = ({ error = '' }: { readonly error?: string | undefined }): boolean =>
  EXPIRED_LOCK_ERROR.test(error);

/** The worker's own shutdown. That of a database or a connection is an ordinary failure. */
const SHUTDOWN_ERROR =
  /^(?:shutdown|SIGTERM)$|Sidekiq::Shutdown|\b(?:worker|host|application)(?: is| was)?[ _]?shut(?:ting)? ?down|\b(?:interrupted|killed|cancell?ed|aborted|terminated) (?:by|during|due to) (?:an? |the )?(?:shutdown|deploy|SIGTERM)|\b(?:received|SignalException:?) \(?SIGTERM|exited prematurely: signal 15\b/i;

export const isShutdownError = (error: string | undefined): boolean => SHUTDOWN_ERROR.test(shortenError(error) ?? '');
