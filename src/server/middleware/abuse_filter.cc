#include "server/middleware/abuse_filter.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "identity/abuse/picture_challenge.h"
#include "identity/abuse/refusals.h"
#include "identity/abuse/work_challenge.h"
#include "platform/crypto/hash.h"
#include "platform/ip/ip_address.h"
#include "platform/text/hex.h"
#include "server/common/answers.h"
#include "server/common/caller.h"

namespace chepiao::api {
namespace {

constexpr auto kAnswerHeader = std::string_view{"challenge-answer"};

http::response refused_until(refusal const& why, instant until, instant now) {
  auto answer = refused(why);
  std::erase_if(answer.headers, [](auto const& header) { return header.first == "Retry-After"; });
  auto const left = std::chrono::ceil<seconds>(until - now);
  answer.headers.emplace_back("Retry-After", std::to_string(std::max(left, seconds{1}).count()));
  return answer;
}

http::response told_to_wait(limit_reached const& reached, instant now) {
  return refused_until({refusal_code::rate_limited, std::string{name_of(reached.by)}},
                       reached.until, now);
}

// Looks at the status of an answer that is on its way.
class watched_reply final : public http::responder {
 public:
  watched_reply(std::unique_ptr<http::responder> to, std::function<void(int)> look)
      : to_{std::move(to)}, look_{std::move(look)} {}
  void respond(http::response answer) override {
    look_(answer.status);
    to_->respond(std::move(answer));
  }
  std::shared_ptr<http::event_stream> stream() override { return to_->stream(); }

 private:
  std::unique_ptr<http::responder> to_;
  std::function<void(int)> look_;
};

std::uint32_t seats_of(formation const& coaches) {
  auto sum = std::size_t{0};
  for (auto const& each : coaches.classes) {
    sum += each.seats.size();
  }
  return static_cast<std::uint32_t>(sum);
}

}  // namespace

// One request on its way through.
struct abuse_filter::visit {
  errand what{};
  instant at{};
  asker who;
  http::request request;
  reply_to reply;
  std::shared_ptr<http::handler const> endpoint;
  bool waits_instead = false;  // of solving a challenge

  void go_on() { (*endpoint)(std::move(request), std::move(reply)); }
  void refuse(refusal const& why) { reply->respond(refused(why)); }
};

abuse_filter::abuse_filter(parts p, abuse_filter_settings s)
    : parts_{std::move(p)},
      settings_{std::move(s)},
      watch_{settings_.rules, new_key()},
      devices_{new_key()},
      waits_instead_{to_hex(new_secret())},
      desk_{[this] {
              auto kinds = challenge_desk::kinds{};
              kinds.push_back(std::make_unique<work_challenge>(work_challenge::settings{}));
              kinds.push_back(std::make_unique<picture_challenge>(
                  new_secret(), parts_.chance, [this](std::move_only_function<void()> draw) {
                    return artists_.run(urgency::hold, std::move(draw));
                  }));
              return kinds;
            }(),
            new_secret(), parts_.chance},
      lane_{parts_.time, parts_.is_quiet} {}

siphash_key abuse_filter::new_key() const {
  auto const first = parts_.chance.next_u64();
  return {.first = first, .second = parts_.chance.next_u64()};
}

digest256 abuse_filter::new_secret() const {
  auto out = digest256{};
  parts_.chance.fill(std::as_writable_bytes(std::span{out}));
  return out;
}

asker abuse_filter::asker_of(http::request const& request) const {
  auto const account = account_of(parts_.people, request);
  return {.account = account ? std::optional{*account} : std::nullopt,
          .device = devices_.read(request.header("device-id").value_or("")),
          .network = subscriber_of(request.peer)};
}

http::handler abuse_filter::wrap(errand what, http::handler next) {
  auto const endpoint = std::make_shared<http::handler const>(std::move(next));
  return [this, what, endpoint](http::request&& request, reply_to reply) {
    auto const who = asker_of(request);
    receive(std::make_shared<visit>(visit{.what = what,
                                          .at = parts_.time.now(),
                                          .who = who,
                                          .request = std::move(request),
                                          .reply = std::move(reply),
                                          .endpoint = endpoint}));
  };
}

http::handler abuse_filter::wrap_count_only(errand what, http::handler next) {
  return [this, what, endpoint = std::move(next)](http::request&& request, reply_to reply) {
    auto const now = parts_.time.now();
    if (auto const reached = watch_.count(asker_of(request), what, now)) {
      return reply->respond(told_to_wait(*reached, now));
    }
    endpoint(std::move(request), std::move(reply));
  };
}

void abuse_filter::receive(std::shared_ptr<visit> v) {
  if (auto const reached = watch_.count(v->who, v->what, v->at)) {
    return v->reply->respond(told_to_wait(*reached, v->at));
  }
  if (v->what == errand::hold && v->who.account) {
    return receive_order(v);
  }
  if (v->what == errand::sign_in) {
    return receive_stranger(v);
  }
  if (v->what == errand::browse && v->who.account) {
    watch_.looked(*v->who.account, v->at);
  }
  v->go_on();
}

void abuse_filter::receive_order(std::shared_ptr<visit> const& v) {
  auto const account = *v->who.account;
  auto const given = v->request.header(kAnswerHeader);
  v->waits_instead = given && equal_in_constant_time(std::as_bytes(std::span{*given}),
                                                     std::as_bytes(std::span{waits_instead_}));
  if (!given || v->waits_instead) {
    watch_.ordered(v->who, v->at);
    return treat(v);
  }
  // It was counted when it came without an answer.
  auto const answer = std::string{*given};
  desk_.check(answer, proof::light, std::to_underlying(account), v->at,
              [this, v, account](result<void> solved) {
                if (!solved) {
                  watch_.failed_challenge(account, v->at);
                  return v->refuse(solved.error());
                }
                watch_.solved_challenge(account, v->at);
                v->request.caller = authenticate(parts_.people, v->request);  // it has waited
                treat(v);
              });
}

void abuse_filter::treat(std::shared_ptr<visit> const& v) {
  auto const verdict = watch_.judge(*v->who.account, v->at);
  auto const later = [this, v](bool go_on) {
    if (!go_on) {
      return v->refuse(refusal_code::overloaded);
    }
    // The session may have ended while the request waited.
    v->request.caller = authenticate(parts_.people, v->request);
    v->go_on();
  };
  switch (verdict.grade) {
    case risk_grade::served:
      return v->go_on();
    case risk_grade::challenged:
      return v->waits_instead ? lane_.delay(later, v->at + settings_.delay)
                              : v->refuse(refusal_code::challenge_required);
    case risk_grade::delayed:
      return lane_.delay(later, v->at + settings_.delay);
    case risk_grade::slow_lane:
      return lane_.join(later);
    case risk_grade::refused:
      return v->reply->respond(
          refused_until(refusal_code::automated_request, verdict.until, v->at));
  }
  std::unreachable();
}

// Where many passwords were wrong, each further one costs some work.
void abuse_filter::receive_stranger(std::shared_ptr<visit> const& v) {
  v->reply = std::make_unique<watched_reply>(std::move(v->reply), [this, who = v->who](int status) {
    if (status == 401) {
      watch_.failed_sign_in(who, parts_.time.now());
    }
  });
  if (!watch_.doubts_sign_in(v->who, v->at)) {
    return v->go_on();
  }
  auto const given = v->request.header(kAnswerHeader);
  if (!given) {
    return v->refuse(refusal_code::challenge_required);
  }
  auto const answer = std::string{*given};
  desk_.check(answer, proof::firm, v->who.network, v->at,
              [v](result<void> solved) { solved ? v->go_on() : v->refuse(solved.error()); });
}

void abuse_filter::challenge(http::request const& request,
                             std::string_view kind,
                             std::move_only_function<void(result<challenge_desk::issued>)> tell) {
  auto const who = asker_of(request);
  desk_.ask(kind, who.account ? proof::light : proof::firm,
            who.account ? std::to_underlying(*who.account) : who.network, parts_.time.now(),
            std::move(tell));
}

bool abuse_filter::will_challenge(http::request const& request) {
  auto const who = asker_of(request);
  return who.account &&
         watch_.foresee(*who.account, parts_.time.now()).grade == risk_grade::challenged;
}

void abuse_filter::on_durable(std::uint64_t, shared_records const& records) {
  for (auto const& each : *records) {
    for (auto const& happened : each.events) {
      hear(happened, each.at);
    }
  }
}

void abuse_filter::hear(event const& happened, instant at) {
  if (auto const* const held = std::get_if<order_reserved>(&happened);
      held && !held->tickets.empty() && !(held->replaces && held->replaces->keeps_places)) {
    auto const departure = held->tickets.front().departure;
    auto const version = parts_.catalog.current();
    auto const* const train = version->schedule().find(departure.service);
    auto taken = seat_circles::seats_held{.order = held->order,
                                          .account = held->account,
                                          .departure = departure,
                                          .seats = 0,
                                          .documents = {}};
    for (auto const& ticket : held->tickets) {
      taken.seats += ticket.departure == departure ? 1 : 0;
      taken.documents.push_back(ticket.document);
    }
    if (train != nullptr) {
      watch_.held(taken, seats_of(version->schedule().formation_of(*train)), at);
    }
  } else if (auto const* const paid = std::get_if<payment_captured>(&happened)) {
    watch_.paid(paid->order, at);
  } else if (auto const* const expired = std::get_if<order_expired>(&happened)) {
    watch_.returned(expired->order, at);
  } else if (auto const* const cancelled = std::get_if<order_cancelled>(&happened)) {
    watch_.returned(cancelled->order, at);
  }
}

}  // namespace chepiao::api
