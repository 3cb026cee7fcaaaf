import { useEffect, useState } from 'react';
import { Button, type ButtonStyleProps } from './Button.tsx';
import styles from './CopyButton.module.css';
import { copyText } from './clipboard.ts';
import { useIsStaticPage } from './staticPage.ts';

const CONFIRMATION_MS = 2_000;

/** `status` is the outcome of the last attempt to copy. A confirmation fades, and a failure stays. */
export function useCopy(): { readonly status: string | undefined; readonly copy: (text: string) => void } {
  const [isCopied, setCopied] = useState<boolean>();
  useEffect(() => {
    if (!isCopied) return;
    const timer = setTimeout(() => setCopied(undefined), CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [isCopied]);
  return {
    status:
      isCopied === undefined
        ? undefined
        : isCopied
          ? 'Copied'
          : 'Your browser blocked copying, so copy the text by hand',
    copy: (text) => void copyText(text).then(setCopied),
  };
}

/** The hidden label keeps the button's width, so that its neighbours don't move while it shows a status. */
export function CopyLabel({ status, children }: { readonly status: string | undefined; readonly children: string }) {
  if (status === undefined) return <span key="label">{children}</span>;
  return (
    <span key="status" className={styles.status} data-label={children}>
      {status}
    </span>
  );
}

type CopyButtonProps = Pick<ButtonStyleProps, 'size'> & {
  readonly text: string;
  readonly className?: string | undefined;
  readonly children: string;
};

export function CopyButton({ text, children, ...style }: CopyButtonProps) {
  const { status, copy } = useCopy();
  const isStatic = useIsStaticPage();
  if (isStatic) return null;
  return (
    <Button {...style} aria-live="polite" onClick={() => copy(text)}>
      <CopyLabel status={status}>{children}</CopyLabel>
    </Button>
  );
}
