const fieldsOf = {
  aliyun: ['access_key_id', 'access_key_secret', 'sign_name', 'code_template', 'booking_template', 'journey_template', 'watch_template', 'international_code_template', 'international_booking_template', 'international_journey_template', 'international_watch_template'],
  twilio: ['account_sid', 'auth_token', 'from'],
}

// Whether a field of the SMS section belongs to the provider that is not chosen.
export const isOtherProvidersField = (name: string, provider: string | undefined): boolean => fieldsOf[provider === 'twilio' ? 'aliyun' : 'twilio'].includes(name)
