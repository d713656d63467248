#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/console/operations_routes.h"

namespace chepiao::api::admin {
namespace {

std::string_view word_for(job_outcome outcome) {
  switch (outcome) {
    case job_outcome::never_ran:
      return "never_ran";
    case job_outcome::done:
      return "done";
    case job_outcome::failed:
      return "failed";
  }
  std::unreachable();
}

void append_job(std::string& out, timetable const& schedule, job_view const& j) {
  auto const when = [&](std::string_view name, bool known, instant at) {
    out += name;
    if (known) {
      append_time(out, at, schedule.operator_offset(at));
    } else {
      out += "null";
    }
  };
  auto const minutes = j.at.count() / 60;
  out += "{\"name\":";
  append_quoted(out, j.name);
  out += ",\"text_zh\":";
  append_quoted(out, j.text_zh);
  out += ",\"text_en\":";
  append_quoted(out, j.text_en);
  out += ",\"daily_at\":\"";
  out += fmt::format("{:02}:{:02}", minutes / 60, minutes % 60);
  out += "\",\"paused\":";
  out += json_bool(j.history.is_paused);
  out += ",\"running\":";
  out += json_bool(j.is_running);
  when(",\"next_run_at\":", !j.history.is_paused, j.next);
  when(",\"started_at\":", j.history.started_at != instant{}, j.history.started_at);
  when(",\"ended_at\":", j.history.ended_at != instant{}, j.history.ended_at);
  out += ",\"outcome\":\"";
  out += word_for(j.history.outcome);
  out += "\",\"said\":";
  append_quoted(out, j.history.said);
  out += '}';
}

result<job_view> obey(drive_job const& with, http::request const& request) {
  auto const& name = request.captures.at(0);
  switch (with.order) {
    case drive_job::what::run:
      return with.all.jobs.ask_for(name);
    case drive_job::what::pause:
      return with.all.jobs.pause(name);
    case drive_job::what::resume:
      return with.all.jobs.resume(name);
  }
  std::unreachable();
}

}  // namespace

void list_jobs::operator()(http::request const&, reply_to reply) const {
  auto out = std::string{"{\"jobs\":["};
  for (auto const& each : jobs.list()) {
    out += out.back() == '[' ? "" : ",";
    append_job(out, schedule, each);
  }
  out += "]}";
  reply->respond(private_json(200, std::move(out)));
}

std::string seen_job(list_jobs const& with, http::request const& request) {
  auto out = std::string{};
  for (auto const& each : with.jobs.list()) {
    if (each.name == request.captures.at(0)) {
      append_job(out, with.schedule, each);
    }
  }
  return out;
}

void drive_job::operator()(http::request const& request, reply_to reply) const {
  auto const job = obey(*this, request);
  if (!job) {
    return reply->respond(refused(job.error()));
  }
  if (wake) {
    wake();
  }
  auto out = std::string{};
  append_job(out, all.schedule, *job);
  reply->respond(private_json(200, std::move(out)));
}

}  // namespace chepiao::api::admin
