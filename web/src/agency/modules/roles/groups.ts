import type { Permission } from '@/console/modules/access/api'

// The first pattern that fits a permission's name decides its group, so narrow ones come first.
const patterns = {
  operations: /^(queryAv|bookPnr|extractPnr|cancelPassenger|cancelPnr|issueTicket|extractTicketNo|authorizePnr|changeTicket)$/,
  billing: /Fund|Entries|Days|Price|TopUp|Statistics|Table/,
  integration: /Key|Secret|Call|Endpoint/,
  tasks: /Task/,
  terminals: /Terminal|Screen/,
  offices: /Office|Branch/,
  users: /Member|Role|Grant/,
  other: /./,
}
const shownOrder = ['operations', 'tasks', 'terminals', 'offices', 'users', 'billing', 'integration', 'other']

// The agency permissions under the headings of the matrix.
export function groupPermissions(all: readonly Permission[]): { name: string; permissions: Permission[] }[] {
  const groupOf = ({ name }: Permission): string | undefined => Object.entries(patterns).find(([, pattern]) => pattern.test(name))?.[0]
  return shownOrder
    .map((name) => ({ name, permissions: all.filter((each) => each.scoped && groupOf(each) === name) }))
    .filter(({ permissions }) => permissions.length > 0)
}
