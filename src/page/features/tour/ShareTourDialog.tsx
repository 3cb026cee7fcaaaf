import type { TourListing } from '#worlds/registry/tours.ts';
import { getPermanentUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { to } from '../../state/route.ts';
import { Button, ShareIcon } from '../../ui/index.ts';
import { toTourPageId } from '../share/previewPages.ts';
import { RoomQrDialog } from '../share/RoomQrDialog.tsx';
import { getPreviewPageUrl } from '../share/sharedLink.ts';

type Props = { readonly listing: TourListing; readonly onClose: () => void };

/** The link to a tour's first screen, for a colleague or for a room. */
export default function ShareTourDialog({ listing: { name, title }, onClose }: Props) {
  const live = useLiveSession();
  const url = getPreviewPageUrl(`${toTourPageId(name)}/`) ?? getPermanentUrl(to.tour(name), live);
  return (
    <RoomQrDialog title="Share this tour" url={url} onClose={onClose}>
      {typeof navigator.share === 'function' && (
        <Button icon={<ShareIcon />} onClick={() => navigator.share({ title, url }).catch(() => {})}>
          Send …
        </Button>
      )}
    </RoomQrDialog>
  );
}
