// Renders the operator's Markdown. HTML in it is text, and a link can only lead to a page, an email address or a phone number.
import MarkdownIt from 'markdown-it'

// The content security policy would block images from other sites.
const markdown = new MarkdownIt({ html: false, linkify: true, breaks: true }).disable('image')

markdown.validateLink = (url: string): boolean => /^(https?:|mailto:|tel:|[^:]*([/?#]|$))/i.test(url)

// A wide table scrolls by itself, also by keyboard.
markdown.renderer.rules['table_open'] = (): string => '<div class="table-scroll" tabindex="0"><table>'
markdown.renderer.rules['table_close'] = (): string => '</table></div>'

// Headings start at `topLevel` and skip none, whichever levels the author used.
export function renderMarkdown(text: string, topLevel = 2): string {
  const env = {}
  const tokens = markdown.parse(text, env)
  let enclosing: string[] = []
  for (const token of tokens.filter(({ type }) => type.startsWith('heading_'))) {
    if (token.type === 'heading_open') enclosing = [...enclosing.filter((tag) => tag < token.tag), token.tag]
    token.tag = `h${Math.min(topLevel + enclosing.length - 1, 6)}`
  }
  return markdown.renderer.render(tokens, markdown.options, env)
}
