// A column of a DataTable. A slot named after its id replaces the text of its cells.
export interface Column<Row> {
  id: string
  header: string
  // The text of a cell; by default the row's member `id`.
  text?: (row: Row) => string | number | null | undefined
  // The server sorts by `id` if the table has a list. Otherwise the table sorts by `sortBy` or the text.
  sortable?: boolean
  sortBy?: (row: Row) => string | number
  // Aligned to the end, and sorted from the largest first.
  numeric?: boolean
  // Left out on a phone.
  secondary?: boolean
}
