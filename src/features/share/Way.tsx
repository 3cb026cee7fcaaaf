import type { ReactNode } from 'react';
import type { Taken } from './types.ts';
import styles from './Ways.module.css';

/** One way to show the run elsewhere: how it looks, what it is, and its buttons. */
export function Way({
  title,
  about,
  picture,
  badge,
  children,
}: {
  readonly title: string;
  readonly about: string;
  readonly picture: Taken | undefined;
  /** What stands on the picture: how long a clip is. */
  readonly badge?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <section className={styles.way} aria-label={title}>
      <div className={styles.look}>
        {picture && <img src={picture.url} alt="" />}
        {badge && <span className={styles.badge}>{badge}</span>}
      </div>
      <h4 className={styles.title}>{title}</h4>
      <p className={styles.about}>{about}</p>
      <div className={styles.buttons}>{children}</div>
    </section>
  );
}
