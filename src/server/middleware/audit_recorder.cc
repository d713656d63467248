#include "server/middleware/audit_recorder.h"

#include <algorithm>
#include <exception>
#include <memory>
#include <string>
#include <utility>

#include "platform/text/utf8.h"
#include "server/common/answers.h"
#include "server/common/caller.h"

namespace chepiao::api {
namespace {

constexpr auto kRecordedBytesMax = std::size_t{4'000};

// What stands in JSON later must be text.
std::string kept_text(std::string_view text) {
  return repaired_utf8(utf8_prefix(text, kRecordedBytesMax));
}

// A request on its way to the endpoint.
struct audited_request {
  audit_recorder with;
  audit_mode mode;
  audit_rule rule;
  std::shared_ptr<http::handler const> endpoint;
  logbook_entry entry;
  http::request request;
  std::unique_ptr<http::responder> reply;

  void begin();
};

// Stands between the endpoint and who asked.
class recording_reply final : public http::responder {
 public:
  explicit recording_reply(audited_request d) : request_{std::move(d)} {}

  // The thread that decides may be the one that answers: it does not wait for this disk.
  void respond(http::response answer) override {
    auto const last = std::make_shared<ending>(ending{std::move(request_), std::move(answer)});
    if (last->of.mode == audit_mode::with_summary) {
      // The summary is the only record of the change, so it must not be lost to a full queue.
      try {
        last->write();
      } catch (std::exception const& e) {
        report_failure("writing the audit log", e);
      }
      return;
    }
    auto& writer = last->of.with.writer;
    if (!writer.run(urgency::money, [last] { last->write(); })) {
      log_repeating_error("the audit log's queue is full or stopped: an outcome was not recorded");
      last->tell();  // that it was asked for is written
    }
  }
  std::shared_ptr<http::event_stream> stream() override { return request_.reply->stream(); }

 private:
  struct ending {
    audited_request of;
    http::response answer;

    void tell() { of.reply->respond(std::move(answer)); }
    void write() {
      try {
        of.with.log.write(entry());
      } catch (std::exception const&) {
        tell();  // it was done, and is told
        throw;   // the pool counts it
      }
      tell();
    }
    logbook_entry entry() {
      auto out = std::move(of.entry);
      out.status = answer.status;
      if (of.mode == audit_mode::with_summary) {
        if (out.status == 204) out.status = 200;  // as the agencies' operation log shows it
        out.outcome = answer.summary;
        return out;
      }
      if (of.mode != audit_mode::without_bodies && answer.status != 400 && answer.status != 422) {
        auto const& body = of.request.body;
        out.asked = is_utf8(body) ? kept_text(body) : std::to_string(body.size()) + " bytes";
      }
      if (of.mode == audit_mode::with_response || answer.status >= 400) {
        out.outcome = kept_text(answer.content());
      } else if (of.rule.summary) {
        out.outcome = kept_text(of.rule.summary(answer));
      } else if (of.rule.snapshot) {
        out.outcome = kept_text(of.rule.snapshot(of.request));
      }
      auto const is_repeat = std::ranges::any_of(
          answer.headers, [](auto const& each) { return each.first == "Idempotency-Replayed"; });
      if (is_repeat && out.outcome.starts_with("{\"")) out.outcome.insert(1, R"("replayed":true,)");
      return out;
    }
  };

  audited_request request_;
};

void audited_request::begin() {
  respond_on_failure(*reply, [&] {
    auto const snapshot = rule.snapshot ? rule.snapshot(request) : "";
    auto first = entry;
    if (mode == audit_mode::with_summary) {
      first.asked = entry.asked = snapshot;
    } else {
      first.outcome = kept_text(snapshot);
    }
    with.log.write(std::move(first));
  });
  auto const handle = endpoint;  // all else goes with the reply
  auto passed_on = request;
  // The session may have ended while the request waited for the disk.
  passed_on.caller = authenticate(with.accounts, passed_on);
  (*handle)(std::move(passed_on), std::make_unique<recording_reply>(std::move(*this)));
}

}  // namespace

http::handler audit_recorder::wrap(audit_mode mode,
                                   audit_rule const& rule,
                                   http::handler next) const {
  if (mode == audit_mode::none || mode == audit_mode::by_handler) {
    return next;
  }
  auto const endpoint = std::make_shared<http::handler const>(std::move(next));
  return [with = *this, mode, rule, endpoint](http::request&& request, reply_to reply) {
    auto const who = account_of(with.accounts, request);
    if (!who) {
      return reply->respond(refused(who.error()));
    }
    auto entry = logbook_entry{.at = with.time.now(),
                               .who = *who,
                               .peer = request.peer,
                               .what = request.method + " " + request.path,
                               .asked = {},
                               .status = 0,
                               .outcome = {}};
    auto const pending = std::make_shared<audited_request>(audited_request{
        with, mode, rule, endpoint, std::move(entry), std::move(request), std::move(reply)});
    // These share the pool of their handlers, and must leave room for them.
    auto const priority = mode == audit_mode::with_summary ? urgency::hold : urgency::money;
    if (!with.writer.run(priority, [pending] { pending->begin(); })) {
      pending->reply->respond(refused(refusal_code::overloaded));
    }
  };
}

void audit_recorder::record_denial(denial_limit& limit,
                                   http::request const& request,
                                   std::function<void()> const& then) const {
  if (request.caller.is != http::principal::state::authenticated) {
    return then();
  }
  auto const now = time.now();
  auto const sender = std::to_string(std::to_underlying(request.caller.account));
  auto const is_within_limit = limit.entries.admit(sender, now);
  if (!is_within_limit && !limit.omissions.admit(sender, now)) {
    return then();
  }
  auto const& denied = row_of(refusal_code::not_allowed);
  auto const entry = logbook_entry{
      .at = now,
      .who = request.caller.account,
      .peer = request.peer,
      .what = kept_text(request.method + " " + request.path),
      .asked = {},
      .status = denied.http_status,
      .outcome = std::string{denied.wire_code} +
                 (is_within_limit ? "" : "; of further attempts, one a minute is recorded")};
  auto const is_queued = writer.run(urgency::browse, [&log = log, entry, then] {
    refuse_on_failure([&] { log.write(entry); }, [&](refusal_id) { then(); });
    then();
  });
  if (!is_queued) {
    then();
  }
}

}  // namespace chepiao::api
