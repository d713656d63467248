#include "cli/watch/console_answers.h"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "cli/watch/blocked_accounts.h"
#include "cli/watch/entry_version.h"
#include "cli/watch/job_party.h"
#include "cli/watch/log_words.h"
#include "cli/watch/seat_kinds.h"
#include "cli/watch/watch_shift.h"
#include "identity/accounts/refusals.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"

namespace chepiao::app {
namespace {

namespace json = boost::json;
using upstream::log_line;

constexpr auto kLinesOfJob = std::size_t{3};
constexpr auto kMessagesShown = std::size_t{50};

// In the order of log_line::step and of job_state.
constexpr auto kStepNames = std::to_array<std::string_view>(
    {"begun",         "seats_seen", "refused",        "ordered",   "tried",        "waiting",
     "trouble",       "signed_in",  "sign_in_needed", "stopped",   "over",         "question",
     "owned",         "blocked",    "resumed",        "unblocked", "upgrading",    "better_seen",
     "change_unpaid", "changed",    "upgrade_ended",  "took_over", "edit_conflict"});
constexpr auto kStateNames =
    std::to_array<std::string_view>({"looking", "ordered", "told", "stopped", "over"});

template <typename What>
json::object in_both(What what) {
  return {{"zh", words_of(what, outbound::language::zh)},
          {"en", words_of(what, outbound::language::en)}};
}

// A coded message in each language; any other text is the same in both.
json::object localized(std::string_view text) {
  auto const message = upstream::readable(text);
  return {{"zh", message.zh}, {"en", message.en}};
}

json::object whole_line(log_line const& line) {
  return {{"id", line.id},
          {"at", to_rfc3339_utc(line.at)},
          {"about", line.about},
          {"step", enum_entry(kStepNames, line.what)},
          {"says", in_both(line.what)},
          {"text", line.text},
          {"message", localized(line.text)}};
}

json::object seat_words(std::string const& name) {
  auto const* const seat = upstream::seat_kind_of(name);
  auto english = std::string{seat ? seat->name : name};
  std::ranges::replace(english, '_', ' ');
  return {{"zh", seat ? seat->chinese : name}, {"en", english}};
}

// What it waits for its owner to tell stands in the log, too; "scan the code" does not.
bool asks_for_text(console_desk const& at, upstream::seen_account const& who) {
  auto const last = at.whose.records().log(who.name, 0, 1);
  return !who.is_ready && !who.why.empty() && !last.empty() &&
         (last.front().what == log_line::step::sign_in_needed ||
          last.front().what == log_line::step::question) &&
         last.front().text == who.why;
}

json::array names_json(upstream::wanted_journey const& job,
                       std::vector<std::size_t> const& positions) {
  return list_of(positions, [&](std::size_t each) { return json::string{job.people[each].name}; });
}

// Those who have no ticket, once somebody has had one.
json::array names_left(upstream::wanted_journey const& job, upstream::job_party const& party) {
  return party.left().size() == job.people.size() ? json::array{}
                                                  : names_json(job, party.without_ticket());
}

// `write` gets the jobs' files.
template <typename Write>
http::response written(console_desk& at, Write write) {
  return write_settings(at, [&] { write(at.whose.files()); });
}

}  // namespace

json::value payment_url(console_desk const& at, std::string const& order) {
  auto const shift = at.whose.shift();
  auto const info = shift ? shift->line().info() : std::nullopt;
  if (!info || order.empty() || order == "?") {
    return nullptr;
  }
  if (info->orders_url.empty()) {  // 12306's page of unpaid orders
    return json::value(fmt::format("https://{}/otn/view/train_order.html", shift->line().name()));
  }
  return json::value(shift->line().order_url(order.substr(order.rfind(' ') + 1)));
}

http::response page_accounts(console_desk& at, http::request const&) {
  auto const plan = at.whose.plan();
  auto const files = at.whose.account_files();
  auto const running = at.whose.accounts();  // none during a reload
  return told_console(list_of(plan.accounts, [&](upstream::account_settings const& settings) {
    auto const found = std::ranges::find(running, settings.name, &upstream::seen_account::name);
    auto const who = found == running.end() ? upstream::seen_account{} : *found;
    auto const by_password = settings.how == upstream::account_settings::sign_in::password;
    return json::object{{"name", settings.name},
                        {"sign_in", by_password ? "password" : "code"},
                        {"is_default", plan.has_default_account},
                        {"version", entry_version(at, settings)},
                        {"can_change", files.has_own_file(settings.name)},
                        {"message", localized(who.why)},
                        {"username", who.username},
                        {"is_ready", who.is_ready},
                        {"why", who.why},
                        {"picture", to_base64(who.picture)},
                        {"asks_for_text", asks_for_text(at, who)}};
  }));
}

http::response page_jobs(console_desk& at, http::request const&) {
  auto const files = at.whose.files();
  return told_console(list_of(at.whose.jobs(), [&](upstream::seen_job const& job) {
    auto const& wish = job.wish;
    auto const party = upstream::job_party{wish, at.whose.records()};
    auto const way = [](auto const& each) {
      return json::object{{"from", each.from}, {"to", each.to}};
    };
    return json::object{
        {"name", wish.name},
        {"state", enum_entry(kStateNames, job.so_far.state)},
        {"says", in_both(job.so_far.state)},
        {"order", job.so_far.order},
        {"waiting", job.so_far.waiting},
        {"is_blocked", job.so_far.state == upstream::job_state::looking &&
                           upstream::is_blocked(at.whose.records(), wish.name)},
        {"is_upgrading", job.so_far.state == upstream::job_state::ordered &&
                             !wish.upgrade.empty() &&
                             !job.so_far.upgrade.starts_with(upstream::kUpgradeEnded)},
        {"pay_url", payment_url(at, job.so_far.order)},
        {"waitlist_url", payment_url(at, job.so_far.waiting)},
        {"days", days_of(wish)},
        {"ways", list_of(wish.ways, way)},
        {"people", names_in(wish)},
        {"left", names_left(wish, party)},
        {"gone", names_json(wish, party.gone())},
        {"classes", list_of(wish.classes, seat_words)},
        {"trains", list_of(wish.trains)},
        {"leaves_from", wish.leaves_from},
        {"leaves_until", wish.leaves_until},
        {"begins", wish.begins ? json::value(to_rfc3339_utc(*wish.begins)) : json::value{}},
        {"only_tell", wish.only_tell},
        {"is_dry", wish.is_dry},
        {"wish", json::parse(json_of(wish))},
        {"version", entry_version(at, wish)},
        {"can_change", files.has_own_file(wish.name)},
        {"log", list_of(at.whose.records().log(wish.name, 0, kLinesOfJob), whole_line)}};
  }));
}

http::response page_messages(console_desk& at, http::request const&) {
  constexpr auto kNames = std::to_array<std::string_view>({"waiting", "sent", "failed"});
  return told_console(
      list_of(at.whose.messages(kMessagesShown), [&](channels::sent_message const& message) {
        return json::object{{"id", message.id},
                            {"channel", message.channel},
                            {"event", name_of(message.what)},
                            {"title", message.title},
                            {"state", enum_entry(kNames, message.state)},
                            {"attempts", message.attempts},
                            {"said", message.said},
                            {"at", to_rfc3339_utc(message.told_at)}};
      }));
}

http::response page_log(console_desk& at, http::request const& asked) {
  return told_console(
      list_of(lines_after(at, number_in(asked, "after", -1), kLatestLines), whole_line));
}

http::response stop_from_page(console_desk& at, http::request const& asked) {
  auto const& name = asked.captures.at(0);
  if (!has_named(at.whose.plan().journeys, name)) {
    return not_told(refusal_code::unknown_job);
  }
  auto const changed = at.whose.records().stop(name);
  if (changed) {
    at.whose.records().note(name, log_line::step::stopped, "", at.time.now());
  }
  return told_console(json::object{{"changed", changed}});
}

http::response restart_from_page(console_desk& at, http::request const& asked) {
  auto const& name = asked.captures.at(0);
  return has_named(at.whose.plan().journeys, name)
             ? told_console(json::object{{"changed", at.whose.records().restart(name)}})
             : not_told(refusal_code::unknown_job);
}

http::response add_job_from_page(console_desk& at, http::request const& asked) {
  return written(at, [&](upstream::job_files const& files) {
    files.add(upstream::job_of_json(asked.body), at.whose.records());
  });
}

http::response change_job_from_page(console_desk& at, http::request const& asked) {
  return written(at, [&](upstream::job_files const& files) {
    auto const job = upstream::job_of_json(asked.body);
    if (job.name != asked.captures.at(0)) {
      throw std::runtime_error{"a job cannot be renamed"};
    }
    require_version(at, asked, &upstream::watch_plan::journeys);
    files.change(job);
  });
}

http::response take_over_job(console_desk& at, http::request const& asked) {
  auto const& name = asked.captures.at(0);
  if (!has_named(at.whose.plan().journeys, name)) {
    return not_told(refusal_code::unknown_job);
  }
  return written(at, [&](upstream::job_files const& files) { files.take_over(name); });
}

// One that waits in line, or does not know yet what became of its order, looks after that first.
http::response remove_job_from_page(console_desk& at, http::request const& asked) {
  auto const& name = asked.captures.at(0);
  if (!has_named(at.whose.plan().journeys, name)) {
    return not_told(refusal_code::unknown_job);
  }
  auto is_running = false;
  auto response = written(at, [&](upstream::job_files const& files) {
    require_version(at, asked, &upstream::watch_plan::journeys);
    if (files.has_own_file(name)) {
      at.whose.records().stop(name);
      auto const now = at.whose.records().job(name);
      is_running = !now.asked.empty() || !now.waiting.empty();
    }
    if (!is_running) {
      files.remove(name);
    }
  });
  return is_running ? not_told(refusal_code::job_running) : std::move(response);
}

http::response page_channels(console_desk& at, http::request const&) {
  auto const files = at.whose.channel_files();
  auto const event_name = [](channels::event each) { return json::string{name_of(each)}; };
  return told_console(
      list_of(at.whose.plan().channels, [&](channels::channel_settings const& channel) {
        return json::object{{"name", channel.name},
                            {"kind", channel.kind},
                            {"language", channel.speaks == outbound::language::en ? "en" : "zh"},
                            {"events", list_of(channel.events, event_name)},
                            {"version", entry_version(at, channel)},
                            {"can_change", files.has_own_file(channel.name)}};
      }));
}

http::response test_channel_from_page(console_desk& at, http::request const& asked) {
  constexpr auto kOutcomes =
      std::to_array<std::string_view>({"sent", "try_again", "refused"});  // as the receipt's
  auto const got = at.whose.test_channel(asked.captures.at(0));
  return got ? told_console(
                   json::object{{"outcome", enum_entry(kOutcomes, got->is)}, {"said", got->said}})
             : not_told(refusal_code::not_found);
}

http::response sign_in_from_page(console_desk& at, http::request const& asked) {
  auto const& name = asked.captures.at(0);
  if (!has_named(at.whose.plan().accounts, name)) {
    return not_told(refusal_code::unknown_account);
  }
  at.whose.records().ask_to_sign_in(name);
  return api::no_content();
}

http::response answer_from_page(console_desk& at, http::request const& asked) {
  auto memory = api::json_memory{};
  auto const body = api::parse_body(asked, memory);
  if (!body) {
    return not_told(body.error().code);
  }
  auto const text = api::json_fields{*body, {}}.text("text", kTypedBytesMax);
  if (!text) {
    return not_told(text.error().code);
  }
  auto const& name = asked.captures.at(0);
  if (!has_named(at.whose.plan().accounts, name)) {
    return not_told(refusal_code::unknown_account);
  }
  at.whose.records().answer(name, std::string{*text});
  return api::no_content();
}

http::response sign_out_of_console(console_desk& at, http::request const& asked) {
  at.sessions.forget(token_in(asked));
  return api::no_content();
}

}  // namespace chepiao::app
