import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { getLocale, getTranslations } from 'next-intl/server';
import { ManualPage } from '@/components/manual/manual-page';
import { requireUser } from '@/lib/auth/current-user';
import { contentsOf } from '@/lib/manual/contents';
import { manualFiles, movedPages, pagesIn, readManualFile } from '@/lib/manual/pages';
import { renderPage, titleOf } from '@/lib/manual/render';
import { searchManual } from '@/lib/manual/search';

type Props = { params: Promise<{ page?: string[] }>; searchParams: Promise<{ q?: string | string[] }> };

const read = (file: string) => readManualFile(file).toString();

/** The URL only selects from the list of pages, and is never used as a file path. */
async function asked({ params }: Props) {
  const pages = pagesIn(await getLocale());
  const address = ['/manual', ...((await params).page ?? [])].join('/');
  return { pages, address, file: pages.get(address) };
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const { file } = await asked(props);
  return { title: file ? titleOf(read(file)) : (await getTranslations('manual'))('title') };
}

export default async function Page(props: Props) {
  await requireUser('signed-in');
  const { pages, address, file } = await asked(props);
  const moved = movedPages.get(address);
  if (moved) redirect(moved);
  if (!file) notFound();
  const query = String((await props.searchParams).q ?? '')
    .trim()
    .slice(0, 200);
  const served = manualFiles();
  const all = () => [...pages].map(([address, each]) => ({ address, markdown: read(each) }));
  return (
    <ManualPage
      address={address}
      contents={contentsOf(read(pages.get('/manual') ?? file), served)}
      content={
        query
          ? { query, matches: searchManual(all(), query) }
          : { html: renderPage(file, read(file), served), language: /\/zh\/|\.zh\./.test(file) ? 'zh-CN' : 'en' }
      }
    />
  );
}
