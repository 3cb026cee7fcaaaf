import type { ReactNode } from 'react';
import styles from './ShareOptions.module.css';
import type { RenderedPicture } from './types.ts';

/** The card of one export option: preview, description and buttons. */
export function ShareOption({
  title,
  description,
  picture,
  badge,
  children,
}: {
  readonly title: string;
  readonly description: string;
  readonly picture: RenderedPicture | undefined;
  /** Overlaid on the preview, such as a clip's duration. */
  readonly badge?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <section className={styles.option} aria-label={title}>
      <div className={styles.preview}>
        {picture && <img src={picture.url} alt="" />}
        {badge && <span className={styles.badge}>{badge}</span>}
      </div>
      <h4 className={styles.title}>{title}</h4>
      <p className={styles.about}>{description}</p>
      <div className={styles.buttons}>{children}</div>
    </section>
  );
}
