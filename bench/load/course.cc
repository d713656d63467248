#include "bench/load/course.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "bench/load/resident.h"
#include "bench/load/signed_request.h"

namespace chepiao::load {
namespace {

constexpr auto kFreshNumbers = std::size_t{100'000'000'000};  // of passports: 11 digits

constexpr auto kBrowserHeaders =
    "Accept: */*\r\nAccept-Encoding: gzip, deflate, br, zstd\r\n"
    "Accept-Language: zh-CN,zh;q=0.9,en;q=0.8\r\nConnection: keep-alive\r\n"
    "Referer: https://tickets.example.org/\r\nSec-Fetch-Dest: empty\r\nSec-Fetch-Mode: cors\r\n"
    "Sec-Fetch-Site: same-origin\r\nUser-Agent: Mozilla/5.0 (Linux; Android 10; K) "
    "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Mobile Safari/537.36\r\n";

bool succeeded(int status) {
  return status >= 200 && status < 300;
}

}  // namespace

course::course(market const& m, load_settings const& settings, std::uint64_t run)
    : market_{m}, settings_{settings}, run_{run} {}

void course::begin(scenario what, random& chance, std::size_t turn) {
  scenario_ = what;
  step_ = 0;
  done_ = false;
  choose(chance);
  page_ = {};
  if (what == scenario::page) {
    page_ = market_.pages[chance.below(market_.pages.size())];
  }
  if (what == scenario::get && has_seeded_accounts()) {
    wanted_.account = turn % market_.tokens.size();
  }
  write(chance);
}

bool course::advance(http_reply const& reply, random& chance) {
  if (!wanted_.key.empty() && !repeated_ && chance.fraction() < settings_.party.repeats) {
    repeated_ = true;
    return true;
  }
  if (!succeeded(reply.status)) {
    return false;
  }
  if (current() == operation::hold) {
    auto at = std::size_t{0};
    wanted_.order = text_after(reply.body, "\"order_id\"", at);
  }
  if (current() == operation::begin_payment) {
    wanted_.payment = reply.body;
  }
  if (!page_.empty()) {
    write_page_request();
    return true;
  }
  if (step_ + 1 == steps_of(scenario_).size()) {
    done_ = true;
    return false;
  }
  ++step_;
  write(chance);
  return true;
}

void course::choose(random& chance) {
  wanted_.order.clear();
  if (market_.tokens.empty()) {
    return;
  }
  wanted_.account = chance.below(market_.tokens.size());
  auto const& party = settings_.party;
  wanted_.passengers = party.sizes.size() == 0 ? party.passengers : 1 + party.sizes.draw(chance);
  if (market_.departures.empty()) {
    return;
  }
  wanted_.departure = chance.below(market_.departures.size());
  auto const stops = market_.departures[wanted_.departure].stops.size();
  wanted_.from = 0;
  wanted_.to = stops - 1;
  if (!settings_.party.whole_way) {
    wanted_.from = chance.below(stops - 1);
    wanted_.to = wanted_.from + 1 + chance.below(stops - 1 - wanted_.from);
  }
}

void course::write(random& chance) {
  repeated_ = false;
  wanted_.key.clear();
  switch (current()) {
    case operation::sign_in:
      return write_sign_in(chance);
    case operation::get:
      return scenario_ == scenario::page ? write_page_request()
                                         : write_get(settings_.path, has_seeded_accounts());
    case operation::search:
      return write_search(chance);
    case operation::ticket:
      return write_get("/api/v1/orders/" + wanted_.order, true);
    case operation::hold:
      body_.clear();
      append_order(body_, chance);
      return write_post("/api/v1/orders", body_, chance);
    case operation::pay:
      return write_post("/api/v1/orders/" + wanted_.order + "/payments",
                        settings_.party.pays_from_balance ? R"({"method":"balance"})"
                                                          : R"({"method":"sandbox"})",
                        chance);
    case operation::begin_payment:
      return write_post("/api/v1/orders/" + wanted_.order + "/payments", R"({"method":"stripe"})",
                        chance);
    case operation::notice:
      request_ = stripe_webhook(wanted_.payment);
      return;
    case operation::cancel:
      return write_post("/api/v1/orders/" + wanted_.order + "/cancel", "{}", chance);
    case operation::refund:
      return write_post("/api/v1/orders/" + wanted_.order + "/refunds", "{}", chance);
  }
}

void course::write_get(std::string_view path, bool signed_in) {
  request_.clear();
  fmt::format_to(std::back_inserter(request_), "GET {} HTTP/1.1\r\nHost: localhost\r\n", path);
  if (signed_in) {
    append_caller();
  }
  request_ += "\r\n";
}

void course::write_page_request() {
  auto const path = page_.substr(0, page_.find(' '));
  page_.remove_prefix(std::min(path.size() + 1, page_.size()));
  request_.clear();
  fmt::format_to(std::back_inserter(request_), "GET {} HTTP/1.1\r\nHost: localhost\r\n{}", path,
                 kBrowserHeaders);
  append_address();
  request_ += "\r\n";
}

void course::write_search(random& chance) {
  if (!market_.skewed) {
    return write_get(market_.search_paths[chance.below(market_.search_paths.size())],
                     has_seeded_accounts());
  }
  write_get(market_.skewed->draw_search_path(chance), has_seeded_accounts());
  // As a browser does. The results are not read.
  request_.insert(request_.size() - 2, "Accept-Encoding: gzip\r\n");
}

void course::append_caller() {
  fmt::format_to(std::back_inserter(request_), "Authorization: Bearer {}\r\n",
                 market_.tokens[wanted_.account]);
  append_address();
}

// A seeded account has an address of its own in 198.18.0.0/15, the range reserved for benchmarks.
void course::append_address() {
  auto const n = wanted_.account;
  if (has_seeded_accounts()) {
    fmt::format_to(std::back_inserter(request_), "X-Forwarded-For: 198.{}.{}.{}\r\n",
                   18 + (n >> 16U) % 2, (n >> 8U) % 256, n % 256);
  }
}

void course::write_sign_in(random& chance) {
  auto const& buyers = settings_.market;
  body_.clear();
  fmt::format_to(std::back_inserter(body_), R"({{"username":"{}{}","password":"{}"}})",
                 buyers.account_prefix, chance.below(buyers.accounts), kPasswordOfAll);
  request_.clear();
  fmt::format_to(std::back_inserter(request_),
                 "POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\n"
                 "Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
                 body_.size(), body_);
}

void course::write_post(std::string_view path, std::string_view body, random& chance) {
  wanted_.key = fmt::format("{:016x}{:016x}", run_, chance.next());
  request_.clear();
  fmt::format_to(std::back_inserter(request_), "POST {} HTTP/1.1\r\nHost: localhost\r\n", path);
  append_caller();
  fmt::format_to(std::back_inserter(request_),
                 "Content-Type: application/json\r\nIdempotency-Key: {}\r\n"
                 "Content-Length: {}\r\n\r\n{}",
                 wanted_.key, body.size(), body);
}

leg_choice course::leg(random& chance) const {
  if (market_.skewed) {
    return market_.skewed->draw_leg(chance);
  }
  auto const& departure = market_.departures[wanted_.departure];
  return {.departure = departure.id,
          .from = departure.stops[wanted_.from],
          .to = departure.stops[wanted_.to],
          .place_class = departure.place_class};
}

void course::append_order(std::string& out, random& chance) const {
  auto const chosen = leg(chance);
  fmt::format_to(
      std::back_inserter(out),
      R"({{"legs":[{{"departure_id":"{}","from":"{}","to":"{}","class":"{}"}}],"passengers":[)",
      chosen.departure, chosen.from, chosen.to, chosen.place_class);
  // Consecutive, so that nobody is in one order twice.
  auto const first = chance.below(settings_.party.travellers);
  for (auto i = std::size_t{0}; i < wanted_.passengers; ++i) {
    out += i == 0 ? "" : ",";
    append_passenger(out, (first + i) % settings_.party.travellers, chance);
  }
  out += "]}";
}

// Passport numbers: E with 8 digits for who is known, P with 11 for who was never here.
void course::append_passenger(std::string& out, std::size_t known, random& chance) const {
  auto const fresh =
      settings_.party.fresh_travellers > 0 && chance.fraction() < settings_.party.fresh_travellers;
  if (fresh && settings_.party.resident_ids) {
    auto const person = resident_of(chance.next() ^ run_);
    fmt::format_to(
        std::back_inserter(out),
        R"({{"name":"{}","document_type":"resident_id","document_number":"{}","type":"adult"}})",
        person.name, person.id_number);
    return;
  }
  auto const n = fresh ? chance.below(kFreshNumbers)
                       : 10'000'000 + wanted_.account * settings_.party.travellers + known;
  auto const& names = settings_.party.names;
  fmt::format_to(
      std::back_inserter(out),
      R"({{"name":"{}","document_type":"passport","document_number":"{}{}","type":"adult"}})",
      names.empty() ? fmt::format("Traveller {}", n % 10'000) : names[n % names.size()],
      fresh ? "P" : "E", n);
}

}  // namespace chepiao::load
