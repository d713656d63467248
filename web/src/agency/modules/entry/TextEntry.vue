<script setup lang="ts">
// One box for typed or spoken requests. It only proposes tasks, and cannot submit one.
import { computed, ref, shallowRef, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import { Mic, Square } from '@lucide/vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { reasonText } from '@/i18n/serverTexts'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { proposeTasks, type Kind, type Proposal, type Question } from './api'
import { hasTrip, kindOf } from './draft'
import { subjectText } from './orderText'
import { useVoice } from './useVoice'
import type { Workplace } from './useWorkplace'
import VoiceNotice from './VoiceNotice.vue'

// `kind` is the form's. It decides what the words leave open if `isKindChosen`, and else breaks ties.
const { workplace, kind, isKindChosen } = defineProps<{ workplace: Workplace; kind: Kind; isKindChosen: boolean }>()
const emit = defineEmits<{ fill: [proposal: Proposal, isTyped: boolean]; withdraw: [] }>()
const { t } = useI18n()
const id = useId()
const bytesMax = 1_000

const text = ref('')
const proposals = shallowRef<Proposal[]>([])
const chosen = shallowRef<Proposal>()
const question = shallowRef<Question>()
const warning = ref('')
const unused = computed(() => chosen.value?.unused.filter((words) => !question.value?.words.includes(words)) ?? [])
const examples = computed(() => ['search', 'book', 'issue'].map((name) => t(`a.entry.text.examples.${kind}.${name}`)))

function obstacle(proposal: Proposal): string | undefined {
  const needed = kindOf(proposal) ?? kind
  if (!workplace.offices.some((office) => office.kind === needed)) return t(`a.entry.text.noOffice.${needed}`)
  return workplace.operations.includes(proposal.type) ? undefined : t('a.entry.text.notAllowed', { operation: t(`a.ui.types.${proposal.type}`) })
}

function choose(proposal: Proposal, isTyped = true): void {
  chosen.value = proposal
  emit('fill', proposal, isTyped)
}

const { run: interpret, pending, problem } = useAsyncAction(async (isTyped: boolean) => {
  const said = text.value.trim()
  if (!said) return
  const earlier = chosen.value
  chosen.value = question.value = undefined
  warning.value = new TextEncoder().encode(said).length > bytesMax ? t('a.entry.text.tooLong') : ''
  if (warning.value) return
  const { proposals: all, question: asked } = await proposeTasks(said, isKindChosen ? kind : undefined)
  if (asked && !all.length) {
    question.value = asked
    // The ticketing of the sentence before must not stay ready below "don't issue".
    if (earlier && !hasTrip(earlier.type)) emit('withdraw')
    return
  }
  // The rail and the air reading of an operation on a PNR fill in the same form.
  proposals.value = all.filter((each, i) => !obstacle(each) && (hasTrip(each.type) || all.findIndex(({ type }) => type === each.type) === i))
  const [first] = proposals.value
  if (!first) return void (warning.value = (all[0] && obstacle(all[0])) ?? t('a.entry.text.notUnderstood'))
  const sameKind = proposals.value.find((each) => kindOf(each) === kind && each.type === first.type && each.missing.length <= first.missing.length)
  question.value = asked
  // With an open question, the focus must not go on to the button that sends.
  choose(sameKind ?? first, isTyped && !asked)
})

const voice = useVoice((heard, isFinal) => {
  text.value = heard
  if (isFinal) void interpret(false)
})

function onEnter(event: KeyboardEvent): void {
  // Safari ends a composition before it reports the Enter that chose the characters.
  if (event.isComposing || event.keyCode === 229) return
  event.preventDefault()
  void interpret(true)
}

function tryExample(example: string): void {
  text.value = example
  void interpret(false)
}

function clear(): void {
  text.value = warning.value = ''
  chosen.value = question.value = undefined
}
defineExpose({ clear })
</script>

<template>
  <section class="card space-y-3 p-4">
    <label :for="id" class="block font-medium">{{ t('a.entry.text.label') }}</label>
    <div class="flex flex-wrap items-start justify-end gap-2">
      <textarea :id="id" v-model="text" rows="2" class="control field-sizing-content max-h-48 min-h-18 min-w-0 flex-1 py-2! text-lg max-sm:basis-full" :placeholder="examples[0]" enterkeyhint="go" @keydown.enter.exact="onEnter" />
      <UiButton v-if="voice.isSupported" :variant="voice.isListening ? 'danger' : 'plain'" @click="voice.toggle">
        <component :is="voice.isListening ? Square : Mic" class="size-4" aria-hidden="true" />{{ t(voice.isListening ? 'a.entry.voice.stop' : 'a.entry.voice.start') }}
      </UiButton>
      <UiButton :pending="pending" :disabled="!text.trim()" @click="interpret(true)">{{ t('a.entry.text.fill') }}</UiButton>
    </div>
    <UiNotice v-if="voice.isListening" tone="good">{{ t(voice.isLocal ? 'a.entry.voice.listeningLocal' : 'a.entry.voice.listeningRemote') }}</UiNotice>
    <UiNotice v-else-if="voice.failure" tone="danger">{{ t(voice.failure) }}</UiNotice>
    <UiProblem :problem="problem" />
    <UiNotice v-if="warning" tone="warn">{{ warning }}</UiNotice>
    <UiNotice v-if="question" tone="warn" class="wrap-anywhere">
      <p class="font-medium">{{ t(chosen ? 'a.entry.text.questionLeft' : 'a.entry.text.question') }}</p>
      <p>{{ reasonText({ zh: question.text_zh, en: question.text }) }}</p>
    </UiNotice>
    <template v-if="chosen">
      <p v-if="!question" role="status" class="text-muted">{{ t(chosen.missing.length ? 'a.entry.text.incomplete' : 'a.entry.text.filled') }}</p>
      <UiNotice v-if="unused.length" tone="warn">{{ t('a.entry.text.unused', { words: unused.join(', ') }) }}</UiNotice>
      <p v-if="proposals.length > 1" class="flex flex-wrap gap-x-4 gap-y-1 text-muted">
        {{ t('a.entry.text.or') }}
        <button v-for="(other, i) in proposals.filter((each) => each !== chosen)" :key="i" type="button" class="link min-h-6 text-start" @click="choose(other)">
          {{ t(`a.ui.kinds.${kindOf(other) ?? kind}`) }} · {{ t(`a.ui.types.${other.type}`) }} · {{ subjectText(other) }}
        </button>
      </p>
    </template>
    <p v-else-if="!question" class="flex flex-wrap gap-x-4 gap-y-1 text-sm text-muted">
      {{ t('a.entry.text.try') }}
      <button v-for="example in examples" :key="example" type="button" class="min-h-6 text-start underline decoration-line-strong underline-offset-4 hover:text-rail" @click="tryExample(example)">
        {{ example }}
      </button>
    </p>
    <VoiceNotice v-if="voice.notice" :processing="voice.notice" :install="voice.install" @accept="voice.accept" @close="voice.notice = undefined" />
  </section>
</template>
