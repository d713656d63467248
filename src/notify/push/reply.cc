#include "notify/push/reply.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "platform/text/json_members.h"

namespace chepiao::channels {
namespace {

using outbound::no_answer;
using outbound::receipt;

receipt without_answer(no_answer why) {
  using enum receipt::outcome;
  switch (why) {
    case no_answer::not_allowed:
      return {.is = refused, .said = "its address is not allowed"};
    case no_answer::too_many:
      return {.is = try_again, .said = "too many calls at once"};
    case no_answer::unreachable:
      return {.is = try_again, .said = "it cannot be reached"};
    case no_answer::timed_out:
      return {.is = try_again, .said = "it took too long"};
    case no_answer::too_long:
      return {.is = try_again, .said = "it said too much"};
    case no_answer::stopping:
      return {.is = try_again, .said = "the program was stopped"};
  }
  std::unreachable();
}

// Numbers and truths as they are written; empty when it is not there.
std::string field_of(boost::json::object const& said, std::string_view name) {
  auto const* const found = said.if_contains({name.data(), name.size()});
  if (found == nullptr || found->is_null() || found->is_structured()) {
    return {};
  }
  return found->is_string() ? std::string{found->get_string()} : boost::json::serialize(*found);
}

// Worth another try, by RFC 9110 and RFC 6585.
bool is_passing(int status) {
  return status == 408 || status == 425 || status == 429 || status >= 500;
}

// A body that is not JSON may hold anything: the status stands for it.
std::string line_of(int status, std::string const& code, std::string const& words) {
  if (words.empty()) {
    return code.empty() ? fmt::format("HTTP {}", status) : code;
  }
  return code.empty() || code == "false" ? words : fmt::format("{} {}", code, words);
}

}  // namespace

receipt judged(std::expected<outbound::answer, no_answer> const& got, reply_form const& form) {
  using enum receipt::outcome;
  if (!got) {
    return without_answer(got.error());
  }
  auto const object = parse_object(got->body).value_or(boost::json::object{});
  auto const code = form.code.empty() ? std::string{} : field_of(object, form.code);
  auto const words = form.words.empty() ? std::string{} : field_of(object, form.words);
  auto const is_good = got->status / 100 == 2;
  auto said = line_of(got->status, code, words);
  if (is_good && code == form.fine) {
    auto const is_there = form.has_arrived == nullptr || form.has_arrived(object);
    return is_there ? receipt{.is = taken, .said = std::move(said)}
                    : receipt{.is = refused, .said = "it knows nobody by this key"};
  }
  if (is_good && code.empty()) {  // somebody else: a proxy, the page of a network to sign in to
    return {.is = try_again, .said = "something else answered"};
  }
  auto const is_busy =
      is_passing(got->status) || std::ranges::find(form.busy, code) != form.busy.end();
  return {.is = is_busy ? try_again : refused, .said = std::move(said)};
}

}  // namespace chepiao::channels
