// The rows of a CSV file that the program wrote and that has no quoted cells, each by its headings.
export function csvRows(text) {
  const [head, ...rows] = text.replace(/^\uFEFF/, '').trim().split('\r\n').map((line) => line.split(','))
  return rows.map((cells) => Object.fromEntries(head.map((name, index) => [name, cells[index]])))
}
