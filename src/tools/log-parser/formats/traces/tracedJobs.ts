import type { Span } from './spans.ts';

export type TracedJob = {
  readonly name: string;
  /** The span that first sent it, if the file has it. */
  readonly send: Span | undefined;
  /** Its process spans, in order. */
  readonly attempts: Span[];
};

/** BullMQ numbers the jobs of each queue separately. */
const getMessageKey = ({ library, queue, messageId }: Span): string =>
  library === 'bullmq' && messageId !== '' ? `${queue} ${messageId}` : messageId;

/** Groups send and process spans into jobs: by message id, or else by their links and parents. */
export class TracedJobs {
  readonly jobs: TracedJob[] = [];
  /** The attempts that sent their job to the queue again. They have failed, whatever their status says. */
  readonly requeued = new Set<Span>();
  /** For each attempt whose job has been sent again, when that last happened. */
  readonly resentMs = new Map<Span, number>();
  private readonly lastResendByJob = new Map<TracedJob, Span>();
  private readonly jobBySpan = new Map<Span, TracedJob>();
  private readonly jobByMessage = new Map<string, TracedJob>();
  private readonly spanById = new Map<string, Span>();
  private readonly firstSendByMessage = new Map<string, Span>();

  constructor(spans: readonly Span[]) {
    const inOrder = spans.toSorted((a, b) => a.startMs - b.startMs);
    for (const span of inOrder.toReversed()) {
      this.spanById.set(span.id, span);
      if (span.kind === 'send' && span.messageId !== '') this.firstSendByMessage.set(getMessageKey(span), span);
    }
    for (const span of inOrder)
      if (span.kind === 'send') this.resolveSend(span);
      else this.addAttempt(span);
  }

  getJob(span: Span): TracedJob {
    return this.jobBySpan.get(span)!;
  }

  /** Whether the attempt's job was sent to its queue again after the attempt began. */
  isSentAgain(work: Span): boolean {
    const resend = this.lastResendByJob.get(this.getJob(work));
    return this.requeued.has(work) || (resend?.queue === work.queue && resend.startMs >= work.startMs);
  }

  private createJob(name: string, send: Span | undefined): TracedJob {
    const job = { name, send, attempts: [] };
    this.jobs.push(job);
    return job;
  }

  private register(span: Span, job: TracedJob): TracedJob {
    this.jobBySpan.set(span, job);
    if (span.messageId !== '') this.jobByMessage.set(getMessageKey(span), job);
    return job;
  }

  /** Also called ahead of a send's turn, if clocks differ and its message is processed first. */
  private resolveSend(send: Span): TracedJob {
    return (
      this.jobBySpan.get(send) ??
      this.register(
        send,
        this.findResent(send) ?? this.findRepublished(send) ?? this.createJob(send.messageId || send.id, send),
      )
    );
  }

  /** A retry that keeps the message's id; BullMQ never sends those. The id of a job that is done may be reused. */
  private findResent(send: Span): TracedJob | undefined {
    const job = this.jobByMessage.get(getMessageKey(send));
    const last = job?.attempts.at(-1);
    if (job === undefined || last === undefined) return job;
    this.lastResendByJob.set(job, send);
    if (send.library === 'bullmq') return last.isFailed || send.startMs < last.endMs ? job : undefined;
    const isDuringAttempt = send.parentId === last.id || send.startMs < last.endMs;
    if (isDuringAttempt && send.queue === last.queue) this.requeued.add(last);
    return isDuringAttempt || last.isFailed || this.requeued.has(last) ? job : undefined;
  }

  /**
   * A worker that sends to the queue it is consuming from requeues its job. Further messages from the same attempt are
   * new jobs, as are all those of libraries whose retries keep their id.
   */
  private findRepublished(send: Span): TracedJob | undefined {
    const work = this.spanById.get(send.parentId);
    if (work?.kind !== 'process' || work.queue !== send.queue || send.library || this.requeued.has(work))
      return undefined;
    const job = this.jobBySpan.get(work);
    if (job?.send === undefined) return undefined;
    this.requeued.add(work);
    return job;
  }

  private addAttempt(work: Span): void {
    const job = this.register(work, this.jobByMessage.get(getMessageKey(work)) ?? this.findFirstDelivery(work));
    job.attempts.push(work);
    const resend = this.lastResendByJob.get(job);
    if (resend !== undefined) this.resentMs.set(work, resend.endMs);
  }

  private findFirstDelivery(work: Span): TracedJob {
    const { messageId, linkIds, parentId, id } = work;
    const send =
      this.firstSendByMessage.get(getMessageKey(work)) ??
      [...linkIds, parentId].map((spanId) => this.spanById.get(spanId)).find((span) => span?.kind === 'send');
    if (send === undefined) return this.createJob(messageId || linkIds[0] || parentId || id, undefined);
    const job = this.resolveSend(send);
    // One span may send a batch of messages.
    const isAnotherMessage = job.send === send && messageId !== '' && Boolean(job.attempts[0]?.messageId);
    return isAnotherMessage ? this.createJob(messageId, send) : job;
  }
}
