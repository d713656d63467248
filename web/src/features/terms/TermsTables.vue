<script setup lang="ts">
// The fees of refunds and changes period by period, with their further conditions.
import type { TermsTopic } from './termsText'

defineProps<{ topics: readonly TermsTopic[] }>()
</script>

<template>
  <template v-for="topic in topics" :key="topic.heading">
    <div v-if="topic.rows.length" class="mt-4 text-[0.95rem]">
      <table class="w-full">
        <caption class="pb-1 text-start font-semibold">{{ topic.heading }}</caption>
        <tbody>
          <tr v-for="row in topic.rows" :key="row.when" class="border-t border-line align-top">
            <th scope="row" class="w-42 py-2 pe-3 text-start font-normal text-muted sm:w-52">{{ row.when }}</th>
            <td class="space-y-1 py-2">
              <p v-for="line in row.lines" :key="line">{{ line }}</p>
            </td>
          </tr>
        </tbody>
      </table>
      <ul v-if="topic.notes.length" class="mt-1 list-disc space-y-0.5 ps-5 text-sm text-muted">
        <li v-for="note in topic.notes" :key="note">{{ note }}</li>
      </ul>
    </div>
  </template>
  <p class="mt-3 text-sm text-muted">{{ $t('terms.localTime') }}</p>
</template>
