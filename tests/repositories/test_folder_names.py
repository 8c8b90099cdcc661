"""`production` and `prod` are one environment wherever folders are compared."""

import pytest

from tests.repositories.gitops import kustomizations, quota
from tests.repositories.manifests import deployment, limit_range, words

SPELLINGS = pytest.mark.parametrize("prod", ["prod", "production"])


@SPELLINGS
@pytest.mark.parametrize(("web_in_prod", "status"), [("1Gi", 0), ("3Gi", 1)])
def test_only_workloads_of_one_environment_share_a_quota(repository, prod, web_in_prod, status):
    files = {
        "apps/web/dev/a.yaml": deployment("3Gi", "web", "shop"),
        "apps/web/prod/a.yaml": deployment(web_in_prod, "web", "shop"),
        "apps/api/staging/a.yaml": deployment("1Gi", "api", "shop"),
        f"apps/api/{prod}/a.yaml": deployment("3Gi", "api", "shop"),
    }
    without_surge = {name: text.replace("Deployment", "ReplicaSet") for name, text in files.items()}
    ran = repository(without_surge | {"quota.yaml": quota("5Gi", "shop")}, "-f", "apps", "-f", "quota.yaml", "--strict")
    assert ran.status == status, ran.out


@pytest.mark.parametrize(
    ("apps", "limits"), [("prod", "production"), ("eu_production", "eu_prod"), ("pre-prod", "pre-production")]
)
def test_workloads_form_a_unit_with_the_limits_of_their_environment(repository, apps, limits):
    files = {
        "apps/dev/a.yaml": deployment("1Gi"),
        "limits/dev/a.yaml": limit_range("1Gi"),
        f"apps/{apps}/a.yaml": deployment("3Gi"),
        f"limits/{limits}/a.yaml": limit_range("2Gi"),
    }
    text = words(repository(files))
    assert "allows at most 2Gi" in text
    assert f"✗ */{min(apps, limits)} 1 rejected" in text


@pytest.mark.renderers
@pytest.mark.parametrize(("folder", "status"), [("prod", 0), ("production", 0), ("products", 1)])
def test_only_the_whole_name_of_a_folder_rules_out_another_environment(repository, folder, status):
    folders = {
        f"web/{folder}": [deployment(namespace="shop")],
        "platform/dev": [limit_range(namespace="shop")],
    }
    ran = repository(kustomizations(folders), "--strict")
    assert ran.status == status, ran.out
