#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "notify/outbox/carrier.h"
#include "notify/outbox/letter.h"

// Text messages. A letter whose address is a phone number is sent as one.
namespace chepiao::outbound {

// Whether an address is a number in E.164 form, "+8613800138000".
bool is_phone_number(std::string_view address);
// "+86*******8000"
std::string masked_phone(std::string_view number);
// A provider's message, with every run of digits masked that could be a phone number.
std::string with_phones_masked(std::string text);

// The optional facts of a letter that a template gets in place of its subject.
inline constexpr auto kHeadlineFact = "headline";
inline constexpr auto kJourneyFact = "journey";

// Each has its own parameters, and its own template at a provider that needs approved ones.
enum class sms_kind : std::uint8_t {
  code,     // code
  booking,  // news, reference
  journey,  // news, reference, journey
  watch,    // news, journey
};

struct sms {
  std::string to;
  sms_kind kind{};
  std::map<std::string, std::string> parameters;
  std::string text;  // the whole message in the reader's language, with the link to the booking
};

// The letter is a code, is about a watch job's search, or has a reference. Throws std::out_of_range
// otherwise.
sms sms_of(letter const&, std::string_view sender);

// The provider in use, and the operator's limits. Any thread.
struct sms_service {
  // With the contract of carrier::carry. The obstacle `unclear` means that it may have been sent.
  std::function<void(sms const&, carrier::on_receipt)> send;
  std::size_t news_characters_max = 0;  // of free text that arrives whole
  std::function<bool(std::string_view number)> accepts = {};
  std::int64_t codes_per_day = 0;
  // False without a template for sms_kind::watch, at a provider that needs one.
  std::function<bool(std::string_view number)> takes_watch_news = [](auto) { return true; };
};

}  // namespace chepiao::outbound
