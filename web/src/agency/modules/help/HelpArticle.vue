<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import type { ApiExample, ApiExampleName } from './apiExamples'
import type { Article } from './articles'
import InlineText from './InlineText.vue'
import type { Sample, SampleName } from './samples'

const { article, examples } = defineProps<{ article: Article; samples: Record<SampleName, Sample>; examples: Record<ApiExampleName, ApiExample> }>()

const router = useRouter()
const access = useAccessStore()
const example = computed(() => article.example && examples[article.example])
const page = computed(() => {
  const route = article.page ? router.resolve(article.page) : undefined
  return route?.meta.title && (!route.meta.needs || access.may(route.meta.needs)) ? { to: route.fullPath, title: route.meta.title } : undefined
})
</script>

<template>
  <PageSection :id="article.example" :heading="article.title" class="scroll-mt-20">
    <template v-if="article.path" #actions>
      <code class="rounded-md bg-rail-soft px-2 py-1 font-mono text-sm text-rail-deep">POST {{ article.path }}</code>
    </template>
    <div class="space-y-4 leading-relaxed">
      <p v-for="text in article.paragraphs" :key="text"><InlineText :text="text" /></p>
      <ol v-if="article.steps" class="list-decimal space-y-1 ps-6">
        <li v-for="text in article.steps" :key="text"><InlineText :text="text" /></li>
      </ol>
      <div v-if="article.table" role="group" tabindex="0" :aria-label="article.title" class="overflow-x-auto">
        <table class="w-full border-collapse">
          <thead>
            <tr class="border-b border-line text-sm text-muted">
              <th v-for="text in article.table.head" :key="text" scope="col" class="py-2 pe-4 text-start font-medium whitespace-nowrap">{{ text }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in article.table.rows" :key="row[0]" class="border-b border-line align-top last:border-0">
              <td v-for="(text, index) in row" :key="index" class="py-2 pe-4 first:min-w-20 sm:first:w-48"><InlineText :text="text" /></td>
            </tr>
          </tbody>
        </table>
      </div>
      <div v-for="name in article.samples" :key="name">
        <p class="mb-1 text-sm text-muted">{{ samples[name].label }}</p>
        <CodeBlock :text="samples[name].text" :label="samples[name].label" />
      </div>
      <div v-if="example">
        <p class="mb-1 text-sm text-muted">{{ $t('a.help.example.command') }}</p>
        <CodeBlock :text="example.command" :label="$t('a.help.example.command')" />
      </div>
      <div v-if="example?.answer">
        <p class="mb-1 text-sm text-muted">{{ $t(`a.help.example.${example.answer.part}`) }}</p>
        <CodeBlock :text="example.answer.text" :label="$t(`a.help.example.${example.answer.part}`)" />
      </div>
      <RouterLink v-if="page" :to="page.to" class="link inline-block min-h-6">{{ $t('a.help.open', { page: $t(page.title) }) }}</RouterLink>
    </div>
  </PageSection>
</template>
