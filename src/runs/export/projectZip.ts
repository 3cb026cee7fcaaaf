// Not fflate, because the bundler would add its zip code to the chunk that every first visit loads.
import { downloadZip } from 'client-zip';
import type { Program } from '#worlds/common/programs/program.ts';
import { splitListing } from '../grader/programs/listing.ts';
import type { LanguageId } from '../grader/programs/servedFile.ts';
import { type LearnerCode, listProjectFiles } from './projectFiles.ts';

/** The page never sees the learner's project, so it supplies the one package that our manual uses. */
const POLLY_PROJECT =
  '<Project><ItemGroup><PackageReference Include="Polly.Core" Version="8.9.1" /></ItemGroup></Project>\n';

function splitCSharp(listing: string): LearnerCode {
  const [main, ...further] = splitListing(listing);
  return {
    language: 'csharp',
    mainFile: main!.lines.join('\n'),
    furtherFiles: Object.fromEntries(further.map(({ name, lines }) => [name, lines.join('\n')])),
    projectXml: /\bPolly\b|\bResiliencePipeline/.test(listing) ? POLLY_PROJECT : undefined,
  };
}

/** The project has a folder of its own, so that unpacking it beside the learner's file replaces nothing. */
export function createProjectZip(program: Program, language: LanguageId, listing: string): Promise<ArrayBuffer> {
  const code = language === 'csharp' ? splitCSharp(listing) : { language, mainFile: listing };
  const files = Object.entries(listProjectFiles(program, code));
  return downloadZip(files.map(([path, input]) => ({ name: `my-${program.id}/${path}`, input }))).arrayBuffer();
}
