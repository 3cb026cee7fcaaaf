import styles from './parts.module.css';

const STEPS: readonly { readonly actor: string; readonly action: string }[] = [
  { actor: 'Your phone', action: 'sends the photo and gets a “thank you”' },
  { actor: 'The server', action: 'puts a job into the queue: make a thumbnail of this photo' },
  { actor: 'The queue', action: 'keeps the job until a worker has time' },
  { actor: 'A worker', action: 'takes the job, fetches the photo and makes the thumbnail' },
  { actor: 'The album', action: 'saves the thumbnail' },
];

/** Illustrates the steps behind a photo upload. */
export function PhotoUploadFigure() {
  return (
    <figure className={styles.photo}>
      <svg viewBox="0 0 96 72" aria-hidden="true" className={styles.picture}>
        <rect
          x="2"
          y="2"
          width="92"
          height="68"
          rx="6"
          fill="var(--state-delayed-soft)"
          stroke="var(--line-strong)"
          strokeWidth="2"
        />
        <circle
          cx="70"
          cy="22"
          r="9"
          fill="var(--state-suspect-fill)"
          stroke="var(--state-suspect)"
          strokeWidth="1.5"
        />
        <path
          d="M4 68V56L30 32 52 52 66 42 92 60v8Z"
          fill="var(--state-working-fill)"
          stroke="var(--state-working)"
          strokeWidth="1.5"
          strokeLinejoin="round"
        />
      </svg>
      <figcaption>
        <p className={styles.photoHead}>What happens when you upload a photo</p>
        <ol className={styles.steps}>
          {STEPS.map(({ actor, action }) => (
            <li key={actor}>
              <strong>{actor}</strong> {action}
            </li>
          ))}
        </ol>
      </figcaption>
    </figure>
  );
}
