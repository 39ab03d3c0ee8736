"""The project's own Compose file: three servers and the lab."""

from urllib.request import ProxyHandler, build_opener

from clients import create, created_paths, wait_for_leader
from engine import Project, inspect, podman, wait_until

SERVICES = {2181: "zoo1", 2182: "zoo2", 2183: "zoo3"}
PORTS = list(SERVICES)


def test_a_killed_leader_is_replaced_and_returns_with_a_new_address(our_project: Project) -> None:
    leader = wait_for_leader(PORTS)
    create(leader, "/before")
    service = SERVICES[leader]
    address = our_project.address(service)

    podman("kill", our_project.container(service))
    create(wait_for_leader([port for port in PORTS if port != leader]), "/after")

    podman("start", our_project.container(service))
    assert our_project.address(service) != address
    assert wait_for_leader(PORTS) != leader
    assert created_paths(leader) == ["/after", "/before"]


def test_a_majority_that_returns_with_new_addresses_is_found(our_project: Project) -> None:
    create(wait_for_leader(PORTS), "/before")
    addresses = {service: our_project.address(service) for service in ("zoo2", "zoo3")}
    podman("kill", *map(our_project.container, addresses))

    # Only the server that stayed up can give each of them a quorum.
    for port in (2182, 2183):
        service = SERVICES[port]
        podman("start", our_project.container(service))
        assert our_project.address(service) != addresses[service]
        wait_for_leader([2181, port])
        assert created_paths(port) == ["/before"]
        podman("kill", our_project.container(service))


def test_the_data_survives_down_and_up(our_project: Project) -> None:
    create(wait_for_leader(PORTS), "/kept")
    our_project.compose("down")
    assert podman("ps", "--all", "--quiet") == ""

    our_project.compose("up", "--detach")
    wait_for_leader(PORTS)
    assert [created_paths(port) for port in PORTS] == [["/kept"]] * 3


def test_a_server_is_healthy_only_with_a_quorum(our_project: Project) -> None:
    wait_for_leader(PORTS)
    assert all(map(our_project.is_healthy, SERVICES.values()))

    podman("kill", our_project.container("zoo2"), our_project.container("zoo3"))
    wait_until(lambda: not our_project.is_healthy("zoo1"), "zoo1 is unhealthy")
    podman("start", our_project.container("zoo2"))
    wait_until(lambda: our_project.is_healthy("zoo1"), "zoo1 is healthy again")


def test_each_container_drops_root_and_stops_without_being_killed(our_project: Project) -> None:
    wait_for_leader(PORTS)
    for service in ["lab", *SERVICES.values()]:
        container = our_project.container(service)
        assert podman("exec", container, "stat", "--format=%u", "/proc/1") == "1000"
        # After this time, Podman sends SIGKILL, and the exit code is 137.
        podman("stop", "--time", "10", container)
        assert inspect(container)["State"]["ExitCode"] == 0, service


def test_the_lab_is_served(our_project: Project) -> None:
    wait_for_leader(PORTS)
    modules = ["find", "/usr/local/share/zablab/page", "-name", "*.wasm", "-printf", "%P\n"]
    module = podman("exec", our_project.container("lab"), *modules).split()[0]
    for path, content_type in [("", "text/html"), (module, "application/wasm")]:
        with build_opener(ProxyHandler({})).open(f"http://127.0.0.1:8080/{path}") as response:
            assert response.headers.get_content_type() == content_type
