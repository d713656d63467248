<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import ChipGroup from '../ui/ChipGroup.vue'

defineProps<{ error?: string }>()
const classes = defineModel<string[]>({ required: true })
const { t } = useI18n()

// The classes of the 12306 protocol (src/cli/watch/seat_kinds.h).
const common = ['second', 'first', 'business', 'hard_sleeper', 'soft_sleeper', 'hard_seat', 'standing']
const rare = ['second_sleeper', 'first_sleeper', 'emu_sleeper', 'deluxe_soft_sleeper', 'soft_seat', 'premium_first', 'special']

const showsAll = ref(classes.value.some((code) => rare.includes(code)))
const options = computed(() => [...common, ...(showsAll.value ? rare : [])].map((value) => ({ value, text: t(`w.job.class.${value}`) })))
</script>

<template>
  <ChipGroup v-model="classes" ranked :label="$t('w.job.classes')" :hint="$t('w.job.rankedHint')" :options="options" :error="error">
    <UiButton v-if="!showsAll" variant="quiet" @click="showsAll = true">{{ $t('w.job.moreClasses') }}</UiButton>
  </ChipGroup>
</template>
