import type { ImportReport } from '../types'

type Finding = ImportReport['findings'][number]

export interface FindingGroup {
  // Rows that were rejected or repaired, notes about files, or harmless rows that were left out.
  kind: 'findings' | 'notes' | 'ignored_rows'
  reason: string
  // It may be more than are listed.
  count: number
  listed: Finding[]
}

// A report's findings by reason, the most serious kind and then the most frequent reason first.
export function findingGroups(report: ImportReport): FindingGroup[] {
  const counts = { findings: report.reasons, notes: {} as Record<string, number>, ignored_rows: report.ignored_reasons }
  return (['findings', 'notes', 'ignored_rows'] as const).flatMap((kind) =>
    [...new Set(report[kind].map(({ reason }) => reason))]
      .map((reason) => {
        const listed = report[kind].filter((finding) => finding.reason === reason)
        return { kind, reason, count: counts[kind][reason] ?? listed.length, listed }
      })
      .sort((a, b) => b.count - a.count),
  )
}
