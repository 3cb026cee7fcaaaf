import { type Ref, useImperativeHandle, useState } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { lazyComponent, useCloseOnNavigation } from '../../ui/index.ts';

const ShareDialog = lazyComponent('the share dialog', () => import('../share/ShareDialog.tsx'));

type InitialContent = 'link' | 'qr';

export type ShareDialogHandle = { readonly open: (content: InitialContent) => void };

type ShareDialogHostProps = { readonly ref: Ref<ShareDialogHandle>; readonly session: Session };

/** Owns the dialog's open state, so that opening it doesn't re-render the layout. */
export function ShareDialogHost({ ref, session }: ShareDialogHostProps) {
  const [content, setContent] = useState<InitialContent>();
  useImperativeHandle(ref, () => ({ open: setContent }), []);
  const close = () => setContent(undefined);
  useCloseOnNavigation(close);
  return content && <ShareDialog session={session} start={content} onClose={close} />;
}
