<script setup lang="ts">
import { computed } from 'vue'
import { renderMarkdown } from './markdown'

const props = defineProps<{ text: string; topLevel?: number }>()

const html = computed(() => renderMarkdown(props.text, props.topLevel))
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html -- renderMarkdown escapes all text. -->
  <div class="markdown" v-html="html" />
</template>

<style>
.markdown {
  line-height: 1.7;
  overflow-wrap: break-word;
}
.markdown > * + *,
.markdown :is(li, blockquote) > p + p {
  margin-top: 0.9em;
}
.markdown :is(h2, h3, h4, h5, h6) {
  font-size: 1.08em;
  font-weight: 600;
  line-height: 1.3;
}
.markdown > * + :is(h2, h3, h4, h5, h6) {
  margin-top: 1.5em;
}
.markdown h2 {
  font-size: 1.3em;
}
.markdown a {
  color: var(--color-rail);
  text-decoration: underline;
  text-underline-offset: 3px;
}
.markdown :is(ul, ol) {
  padding-inline-start: 1.5em;
  list-style: revert;
}
.markdown blockquote {
  padding-inline-start: 1em;
  border-inline-start: 3px solid var(--color-line-strong);
  color: var(--color-muted);
}
.markdown pre {
  padding: 0.75em 1em;
  border-radius: 8px;
  background: var(--color-paper);
  white-space: pre-wrap;
}
.markdown hr {
  border-color: var(--color-line);
}
.markdown .table-scroll {
  overflow-x: auto;
}
.markdown :is(th, td) {
  padding: 0.4em 1.5em 0.4em 0;
  border-bottom: 1px solid var(--color-line);
  text-align: start;
}
</style>
