// The API's texts begin with the path or the name of the field, which says nothing to someone who sees the field.
export function withoutPath(text: string, path = ''): string {
  const start = [path, path.split('.').at(-1) ?? ''].find((each) => each && text.startsWith(each))
  const after = start === undefined ? '' : text.slice(start.length)
  const rest = /^(?:[:：] ?| (?=must |[\u4e00-\u9fff]))(.*)/su.exec(after)?.[1] ?? (/^ (?:is|has|lies|cannot|adds|differs|names|or) /.test(after) ? `This${after}` : undefined)
  return (rest ?? text).replace(/^[a-z]/, (first) => first.toUpperCase())
}
