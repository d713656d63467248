#pragma once

#include <algorithm>
#include <cstdint>
#include <exception>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/signing/verifier.h"
#include "platform/http_client/caller.h"
#include "platform/text/ascii.h"
#include "test/agency/host/host_desk.h"

namespace chepiao::test {

// The machine of the terminal dies.
struct killed : std::exception {};

// A server that gives its tasks to one terminal, as docs/agencies/terminals.md says, with a real
// host behind it. Every call has to be signed. What it does not know for certain it has looked at.
class small_agency final : public outbound::caller {
 public:
  static constexpr auto kSecret = std::string_view{"ts_secret"};
  static constexpr auto kLease = seconds{30};

  explicit small_agency(host_desk& desk) : desk_{desk} {}

  struct task {
    std::string type;
    boost::json::object params;
    enum class state : std::uint8_t { waiting, leased, over } is = state::waiting;
    bool only_look = false;
    std::uint64_t lease = 0;
    instant ends_at{};
    std::string status = {};  // that it ended with
    boost::json::object report = {};
  };
  // What becomes of a call on its way.
  struct fate {
    bool arrives = true;
    bool is_answered = true;
    bool kills = false;      // the terminal, before it hears of it
    milliseconds takes{0};   // until the answer is there
    milliseconds sleeps{0};  // the machine, so that it reads the answer so much later
    milliseconds strays{0};  // it arrives so much later, when nobody waits any more
  };

  std::function<fate(std::string const& path, std::string const& body)> decide;
  std::map<std::uint64_t, task> tasks;
  std::set<std::string> unwanted;                                             // tasks
  std::vector<std::string> screens;                                           // that were shown
  std::map<std::string, int> asked;                                           // how often, by path
  std::vector<std::string> standings;                                         // of reports
  std::vector<std::string> uploaded;                                          // long results
  boost::json::object offered = {{"terminalId", "17"}, {"secret", kSecret}};  // to who enrols
  milliseconds ahead{0};                                                      // its clock
  instant busy_until{};                                                       // as after a start
  bool wants_screen = false;
  bool knows_keys = false;  // the host: else terminals have to do without

  std::uint64_t publish(std::string type, boost::json::object params) {
    tasks.emplace(++last_task_, task{.type = std::move(type), .params = std::move(params)});
    return last_task_;
  }
  bool is_all_over() const {
    return std::ranges::all_of(
        tasks, [](auto const& each) { return each.second.is == task::state::over; });
  }

  void send(outbound::call what, on_answer tell) override {
    auto const target = what.url.substr(what.url.find('/', std::string_view{"https://"}.size()));
    auto const path = target.substr(0, target.find('?'));
    ++asked[path];
    auto const comes = decide ? decide(path, what.body) : fate{};
    if (comes.strays > milliseconds{0}) {
      later_.push_back({desk_.time.now() + comes.strays,
                        [this, what, target, path] { answer(what, target, path); }});
    }
    auto const is_there = comes.arrives && comes.strays == milliseconds{0};
    auto said = is_there ? answer(what, target, path) : boost::json::object{};
    if (comes.kills) {
      throw killed{};
    }
    if (comes.sleeps > milliseconds{0}) {
      desk_.time.advance(comes.sleeps);
      tick();
    }
    auto arrived = std::expected<outbound::answer, outbound::no_answer>{
        std::unexpected{outbound::no_answer::timed_out}};
    auto takes = milliseconds{what.timeout};
    if (is_there && comes.is_answered && comes.takes < takes) {
      arrived = outbound::answer{.status = 200, .body = boost::json::serialize(said)};
      takes = comes.takes;
    }
    if (takes == milliseconds{0}) {
      return tell(std::move(arrived));
    }
    later_.push_back(
        {desk_.time.now() + takes, [to = std::make_shared<on_answer>(std::move(tell)),
                                    arrived = std::move(arrived)] { (*to)(arrived); }});
  }

  // What was on its way arrives; leases end.
  void tick() {
    for (auto i = std::size_t{0}; i < later_.size();) {
      if (later_[i].at > desk_.time.now()) {
        ++i;
        continue;
      }
      auto const happen = std::move(later_[i].what);
      later_.erase(later_.begin() + static_cast<std::ptrdiff_t>(i));
      happen();
    }
    for (auto& [id, each] : tasks) {
      if (each.is == task::state::leased && each.ends_at <= desk_.time.now()) {
        lose(each);
      }
    }
  }

 private:
  struct event {
    instant at;
    std::function<void()> what;
  };

  static bool is_read(task const& t) {
    return t.type == "query_av" || t.type == "extract_pnr" || t.type == "extract_ticket_no";
  }
  static std::string name_of(std::uint64_t task) { return fmt::format("T{}", task); }
  static void lose(task& t) {
    t.is = task::state::waiting;
    t.only_look = !is_read(t);
  }

  boost::json::object answer(outbound::call const& what,
                             std::string const& target,
                             std::string const& path) {
    auto out = path == "/api/v1/agent/enrol" ? boost::json::object{{"code", 0}, {"data", offered}}
               : is_signed(what, target)     ? answer_own(what, target, path)
                                             : boost::json::object{{"code", 40101}, {"msg", "no"}};
    out["serverTime"] = std::chrono::floor<seconds>(now()).time_since_epoch().count();
    return out;
  }
  instant now() const { return desk_.time.now() + ahead; }

  bool is_signed(outbound::call const& what, std::string const& target) {
    auto headers = what.headers;
    for (auto& each : headers) {
      each.first = lower_case(each.first);
    }
    // As the server does, it takes a terminal's body as bytes, whatever its depth.
    auto said = signing::read_claim({.method = what.method,
                                     .target = target,
                                     .headers = headers,
                                     .body = {},
                                     .peer = "192.0.2.1"});
    if (said) {
      said->text = signing::string_to_sign(signing::raw_request{.method = what.method,
                                                                .target = target,
                                                                .time = said->time,
                                                                .nonce = said->request_id,
                                                                .body = what.body});
    }
    auto const owner =
        signing::credential{.secret = std::string{kSecret}, .weakest = signing::tier::raw};
    return said && said->key == "17" &&
           !proofs_.check(*said, &owner, signing::call_kind::once, now());
  }

  boost::json::object answer_own(outbound::call const& what,
                                 std::string const& target,
                                 std::string const& path) {
    if (now() < busy_until) {
      return {{"code", 42901}, {"msg", "later"}};
    }
    if (what.method == "PUT") {
      return take_part(what, target);
    }
    auto const body = boost::json::parse(what.body).as_object();
    if (path == "/api/v1/agent/register") {
      return {{"code", 0}, {"data", {{"officeNo", "BJP001"}, {"leaseSeconds", kLease.count()}}}};
    }
    if (path == "/api/v1/agent/host/commands") {
      return {{"code", 0}, {"data", type(body)}};
    }
    if (path == "/api/report_result") {
      return take_report(body);
    }
    hear(body);
    auto const given = path == "/api/get_task" ? next_task() : boost::json::value{};
    return {{"code", 0}, {"data", given}, {"nextPollMs", 100}, {"signals", signals()}};
  }

  boost::json::object type(boost::json::object const& body) {
    auto const* const key = knows_keys ? body.if_contains("idempotencyKey") : nullptr;
    auto const shown = desk_.type(host_desk::kWang, std::string{body.at("text").as_string()},
                                  key == nullptr ? "" : std::string{key->as_string()});
    return {{"text", shown.text}, {"code", shown.code}, {"data", boost::json::parse(shown.data)}};
  }

  // Only the leases that it names go on.
  void hear(boost::json::object const& body) {
    auto const& at_work = body.at("leases").as_array();
    for (auto& [id, each] : tasks) {
      if (each.is != task::state::leased) {
        continue;
      }
      auto const name = boost::json::value(fmt::format("L{}", each.lease));
      if (std::ranges::find(at_work, name) == at_work.end()) {
        lose(each);
      } else {
        each.ends_at = desk_.time.now() + kLease;
      }
    }
    if (auto const* const screen = body.if_contains("screen")) {
      screens.emplace_back(screen->at("body").as_string());
    }
  }

  boost::json::object signals() {
    auto cancel = boost::json::array{};
    for (auto const& each : unwanted) {
      cancel.push_back(boost::json::value(each));
    }
    auto leases = boost::json::object{};
    for (auto const& [id, each] : tasks) {
      if (each.is == task::state::leased) {
        leases[fmt::format("L{}", each.lease)] = (each.ends_at - desk_.time.now()).count();
      }
    }
    return {{"leases", leases},
            {"cancel", cancel},
            {"quiet", false},
            {"screenshot", std::exchange(wants_screen, false)},
            {"configuration", 0}};
  }

  boost::json::value next_task() {
    for (auto& [id, each] : tasks) {
      if (each.is == task::state::waiting) {
        each.is = task::state::leased;
        each.lease = ++last_lease_;
        each.ends_at = desk_.time.now() + kLease;
        return {{"taskId", name_of(id)},
                {"type", each.type},
                {"params", each.params},
                {"leaseId", fmt::format("L{}", each.lease)},
                {"mode", each.only_look ? "verify" : "execute"}};
      }
    }
    return nullptr;
  }

  boost::json::object take_report(boost::json::object const& body) {
    auto const id = std::stoull(std::string{body.at("task_id").as_string()}.substr(1));
    auto& t = tasks.at(id);
    auto const is_present = t.is == task::state::leased &&
                            body.at("leaseId").as_string() == fmt::format("L{}", t.lease);
    standings.emplace_back(is_present ? "counted" : "late");
    if (is_present) {
      end(t, std::string{body.at("status").as_string()});
      t.report = body;
    }
    return {{"code", 0}, {"data", {{"standing", standings.back()}}}};
  }
  static void end(task& t, std::string const& status) {
    t.is = status == "DONE" || status == "FAILED" ? task::state::over : task::state::waiting;
    t.status = status;
    t.only_look = status == "UNKNOWN" || (status == "TRY_LATER" && t.type == "issue_ticket");
  }

  // Each part is lost once.
  boost::json::object take_part(outbound::call const& what, std::string const& target) {
    auto const at = target.find("offset=") + std::string_view{"offset="}.size();
    if (std::stoull(target.substr(at)) == part_.size() && !std::exchange(was_lost_, !was_lost_)) {
      part_ += what.body;
    }
    uploaded = {part_};
    return {{"code", 0}, {"data", {{"bytes", part_.size()}}}};
  }

  host_desk& desk_;
  signing::verifier proofs_{{}};
  std::vector<event> later_;
  std::uint64_t last_task_ = 0;
  std::uint64_t last_lease_ = 0;
  std::string part_;
  bool was_lost_ = false;
};

}  // namespace chepiao::test
